package dev.swarmsim.testkit;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.testkit.CommandResult.Outcome;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Classifies the result of a command by its output, as its user would. Any doubt makes it unknown.
 */
final class CommandOutcomes {
  /** The errors that a server gives before it proposes a write. */
  private static final List<String> REJECTIONS =
      List.of(
          "This node is not a swarm manager",
          "The swarm does not have a leader",
          "code = AlreadyExists",
          "code = InvalidArgument",
          "code = FailedPrecondition",
          "update out of sequence",
          "No such ",
          "not found",
          "already exists",
          "(Forbidden)",
          "is forbidden",
          "is invalid",
          "was refused - did you specify",
          "etcdserver: unhealthy cluster",
          "etcdserver: re-configuration failed",
          "etcdserver: too many learner");

  /** Begins a remark of the simulator, which the real program does not print. */
  private static final String NOTE = "swarmsim: ";

  private static final Pattern HIDES_PROGRESS =
      Pattern.compile(" (-o|--output|--template|-q|--quiet)");

  private CommandOutcomes() {}

  /**
   * Returns the outcome of a command that has ended.
   *
   * @param immediate whether it ended without waiting for anything
   */
  static Outcome of(String command, CommandClient.Result result, boolean immediate) {
    if (result.exitCode() == 0) {
      return Outcome.ACKNOWLEDGED;
    }
    // A command that writes several times, or waits after its write, reports that progress.
    boolean progress = !result.stdout().isBlank() || HIDES_PROGRESS.matcher(command).find();
    List<String> errors =
        result.stderr().lines().filter(line -> !line.isBlank() && !line.startsWith(NOTE)).toList();
    boolean rejected =
        !errors.isEmpty()
            && errors.stream().allMatch(line -> REJECTIONS.stream().anyMatch(line::contains));
    boolean unconnected =
        immediate && result.stderr().startsWith("Cannot connect to the Docker daemon");
    return !progress && (rejected || unconnected) ? Outcome.REFUSED : Outcome.UNKNOWN;
  }
}
