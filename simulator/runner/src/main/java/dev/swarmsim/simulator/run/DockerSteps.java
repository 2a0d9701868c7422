package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.json.HumanDuration;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.Passwords;
import dev.swarmsim.simulator.wording.Phrase;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a scenario's docker commands and checks their output. */
final class DockerSteps {
  private static final int NO_DAEMON = 1;

  /** A command that takes this long is logged again above its output. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Replaces {@link #LATE_NANOS} if another command has started in between. */
  private static final long CROSSED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SimWorld world;
  private final Observers observers;

  private final Workspace files;
  private final Map<String, String> variables = new TreeMap<>();
  private Started latest = new Started(0, "", "");

  /** A started command. */
  private record Started(long atNanos, String node, String line) {}

  DockerSteps(SimWorld world, Observers observers, Workspace files) {
    this.world = world;
    this.observers = observers;

    this.files = files;
  }

  /** Starts a command. Its check is decided when it exits. */
  void run(Action.Docker step, StepVerdict verdict, String node) {
    String line = step.commandWith(variables);
    long startNanos = world.nowNanos();
    String shown = Passwords.hide(line);
    var command = new Started(startNanos, node, shown);
    latest = command;
    observers.log(StoryLine.Kind.COMMAND, node, "docker " + shown);
    Optional<Engine> engine = world.engine(node);
    if (engine.isEmpty()) {
      DockerResult unreachable = noDaemon(node);
      ended(step, verdict, command, unreachable);
      observers.dockerEnded(end(startNanos, node, shown, unreachable));
      return;
    }
    CompletableFuture<?> unused =
        new DockerCli(engine.get(), world, files, world.tieBreak())
            .run(DockerCommandLine.parse(line))
            .whenComplete(
                (result, failure) -> {
                  if (failure != null) {
                    world.fail(failure);
                  } else {
                    ended(step, verdict, command, result);
                    observers.dockerEnded(end(startNanos, node, shown, result));
                  }
                });
  }

  private DockerEnd end(long startNanos, String node, String line, DockerResult result) {
    return new DockerEnd(
        startNanos,
        world.nowNanos(),
        node,
        line,
        result.exitCode(),
        result.stdout() + result.stderr());
  }

  static DockerResult noDaemon(String node) {
    return new DockerResult(
        NO_DAEMON,
        "",
        "Cannot connect to the Docker daemon at tcp://"
            + node
            + ":2375. Is the docker daemon running?\n");
  }

  private void ended(
      Action.Docker step, StepVerdict verdict, Started command, DockerResult result) {
    String node = command.node();
    long age = world.nowNanos() - command.atNanos();
    boolean prints = !(result.stdout() + result.stderr()).isEmpty();
    if (prints && age >= (latest.equals(command) ? LATE_NANOS : CROSSED_NANOS)) {
      observers.log(
          StoryLine.Kind.LATE,
          node,
          "docker %s  (typed %s)".formatted(command.line(), HumanDuration.ago(age)));
    }
    result.stdout().lines().forEach(line -> observers.log(StoryLine.Kind.OUTPUT, node, line));
    result.stderr().lines().forEach(line -> observers.log(StoryLine.Kind.OUTPUT, node, line));
    world
        .trace()
        .record(
            world.nowNanos(),
            node,
            "docker",
            Phrase.hashOfOutput(result.stdout() + result.stderr()) * 31L + result.exitCode());
    step.as().ifPresent(name -> variables.put(name, result.stdout().strip()));
    decide(step, verdict, result);
  }

  private static void decide(Action.Docker step, StepVerdict verdict, DockerResult result) {
    String printed = result.stdout() + result.stderr();
    Optional<String> exit = wrongExit(step, result);
    Optional<String> missing =
        step.shows().stream()
            .filter(text -> !contains(printed, text))
            .findFirst()
            .map(text -> "the output does not contain \"%s\": %s".formatted(text, brief(printed)));
    Optional<String> forbidden =
        step.lacks().stream()
            .filter(text -> contains(printed, text))
            .findFirst()
            .map(text -> "the output must not contain \"%s\": %s".formatted(text, brief(printed)));
    boolean excused = verdict.mayFail() && exit.isPresent() && !step.expectsExit();
    if (!excused) {
      verdict.checked(exit.or(() -> missing).or(() -> forbidden));
    } else if (forbidden.isPresent()) {
      verdict.checked(forbidden);
    } else {
      // The expected text may be that of a success.
      verdict.excused(exit.orElseThrow(), missing.isPresent());
    }
  }

  private static Optional<String> wrongExit(Action.Docker step, DockerResult result) {
    String printed = result.stdout() + result.stderr();
    Optional<String> error = step.refused();
    if (error.isPresent()) {
      String text = error.get();
      if (result.exitCode() == 0) {
        return Optional.of("expected the error \"" + text + "\", but the command succeeded");
      }
      if (!contains(printed, text)) {
        return Optional.of(
            "expected the error \"%s\", but the output was: %s".formatted(text, brief(printed)));
      }
    }
    int expectedExit = step.exit().orElse(0);
    boolean exitMatters = step.exit().isPresent() || error.isEmpty();
    if (exitMatters && result.exitCode() != expectedExit) {
      return Optional.of(
          "exit code %d instead of %d: %s"
              .formatted(result.exitCode(), expectedExit, brief(printed)));
    }
    return Optional.empty();
  }

  /** Also matches the first wording of the simulator's own sentences, which scenarios may quote. */
  private static boolean contains(String printed, String text) {
    return printed.contains(text) || Phrase.inTrace(printed).contains(text);
  }

  private static String brief(String printed) {
    String text = printed.strip();
    return text.isEmpty() ? "(nothing)" : text;
  }
}
