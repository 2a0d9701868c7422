package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.text.Durations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The action of a step: a command, a query or a {@link Fault}. {@code toString} appears in the log
 * and in stored failure signatures, so it must not change.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface Action
    permits Action.Command,
        Action.Explain,
        Action.Request,
        Action.Resolve,
        Action.Shuffle,
        Action.Skip,
        Fault {

  /** Returns whether this is a fault that accepts {@code for:}. */
  default boolean endsByItself() {
    return false;
  }

  /**
   * Runs a command line on one node.
   *
   * @param program the name of the client, such as {@code docker} or {@code kubectl}
   * @param on a single-node target
   * @param command the line without the name of the client; {@code $NAME} refers to the saved
   *     output of an earlier step
   * @param shows texts that its output must contain, in any order
   * @param lacks texts that its output must not contain
   * @param refused a text that its error must contain; the command must then fail
   * @param exit the expected exit code; by default 0, or non-zero if an error is expected
   * @param as the name under which its trimmed output is saved for later commands
   */
  record Command(
      String program,
      Target on,
      String command,
      List<String> shows,
      List<String> lacks,
      Optional<String> refused,
      Optional<Integer> exit,
      Optional<String> as)
      implements Action {
    private static final Pattern KEPT = Pattern.compile("\\$([A-Z][A-Z0-9_]*)");

    public Command {
      shows = List.copyOf(shows);
      lacks = List.copyOf(lacks);
    }

    /** Returns a command that must succeed. */
    public static Command of(String program, Target on, String line) {
      return of(program, on, line, Optional.empty());
    }

    /** Returns a command that must end with an exit code, which is 0 if empty. */
    public static Command of(String program, Target on, String line, Optional<Integer> exit) {
      return new Command(
          program, on, line, List.of(), List.of(), Optional.empty(), exit, Optional.empty());
    }

    /** Returns the same step with another node and line. */
    public Command with(Target node, String line) {
      return new Command(program, node, line, shows, lacks, refused, exit, as);
    }

    /** Returns the same step without its expectations. */
    public Command expectingNothing() {
      return new Command(
          program, on, command, List.of(), List.of(), Optional.empty(), Optional.empty(), as);
    }

    @Override
    public String toString() {
      return program + " " + (isShell() ? firstLine(command) : command);
    }

    public boolean isDocker() {
      return program.equals("docker");
    }

    /** Shortens a script to its first line, for a log. */
    public static String firstLine(String script) {
      return script.strip().replaceFirst("(?s)\\s*\\\\?\n.*", " ...");
    }

    /** Returns whether it is a line of a machine's shell, in which saved outputs are variables. */
    public boolean isShell() {
      return program().equals("shell");
    }

    /** Returns whether the step states how the command must end. */
    public boolean expectsExit() {
      return exit().isPresent() || refused().isPresent();
    }

    /** Returns the names of the saved outputs that the command uses, in order. */
    public List<String> mentions() {
      return isShell()
          ? List.of()
          : KEPT.matcher(command()).results().map(result -> result.group(1)).toList();
    }

    /**
     * Returns the command with saved outputs substituted.
     *
     * @param kept outputs by name; unknown names stay unchanged
     */
    public String commandWith(Map<String, String> kept) {
      return isShell()
          ? command()
          : KEPT.matcher(command())
              .replaceAll(
                  name -> Matcher.quoteReplacement(kept.getOrDefault(name.group(1), name.group())));
    }
  }

  /**
   * Explains elections, or the state of a service or task.
   *
   * @param subject {@code elections}, a service, or a task as {@code web.3}
   * @param shows texts that the explanation must contain, in any order
   */
  record Explain(String subject, List<String> shows) implements Action {
    public Explain {
      shows = List.copyOf(shows);
    }

    @Override
    public String toString() {
      return "explain " + subject;
    }
  }

  /**
   * Opens connections to a published port of one node, from outside the swarm.
   *
   * @param port the published port
   * @param protocol {@code tcp}, {@code udp} or {@code sctp}
   * @param on a single-node target
   * @param times the number of sequential connections
   * @param shows texts that the responses must contain, in any order; if empty, each connection
   *     must succeed
   * @param lacks texts that no response may contain
   */
  record Request(
      int port, String protocol, Target on, int times, List<String> shows, List<String> lacks)
      implements Action {
    public Request {
      shows = List.copyOf(shows);
      lacks = List.copyOf(lacks);
    }

    @Override
    public String toString() {
      return "request %d%s on %s%s"
          .formatted(
              port,
              protocol.equals("tcp") ? "" : "/" + protocol,
              on,
              times == 1 ? "" : " " + times + " times");
    }
  }

  /**
   * Resolves a DNS name inside a running container.
   *
   * @param name the name
   * @param from the service or slot of that container, such as {@code api} or {@code api.1}
   * @param on the node where that container runs; a target for one node
   * @param shows texts that the result must contain; if empty, the name must resolve
   * @param lacks texts that the result must not contain
   */
  record Resolve(String name, String from, Target on, List<String> shows, List<String> lacks)
      implements Action {
    public Resolve {
      shows = List.copyOf(shows);
      lacks = List.copyOf(lacks);
    }

    @Override
    public String toString() {
      return "resolve %s from %s on %s".formatted(name, from, on);
    }
  }

  /**
   * Continues the run with other random draws, and with another order where Docker's is random.
   *
   * @param number selects the continuation; 0 for that of the seed
   */
  record Shuffle(int number) implements Action {
    @Override
    public String toString() {
      return "shuffle " + number;
    }
  }

  /**
   * Lets the quiet parts of a period pass without their heartbeats. Later steps keep their times.
   *
   * @param nanos the length of the period, in virtual nanoseconds
   */
  record Skip(long nanos) implements Action {

    @Override
    public String toString() {
      return "skip " + Durations.withDays(nanos);
    }
  }

  /** The direction of the affected traffic, relative to the step's target. */
  enum Direction {
    BOTH,
    /** Incoming traffic only. */
    IN,
    /** Outgoing traffic only. */
    OUT;

    String suffix() {
      return switch (this) {
        case BOTH -> "";
        case IN -> " (in)";
        case OUT -> " (out)";
      };
    }
  }
}
