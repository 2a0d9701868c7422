package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.json.HumanDuration;
import dev.swarmsim.simulator.phrase.Phrase;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Types a scenario's docker commands and looks at what they print. */
final class DockerSteps {
  private static final int NO_DAEMON = 1;

  /** What is answered sooner stands close enough to its answer. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The same, if another command was typed in between. */
  private static final long CROSSED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SimWorld world;
  private final Observers observers;
  private final Ledger ledger;
  private final Workspace files;
  private final Map<String, String> kept = new TreeMap<>();
  private Asked latest = new Asked(0, "", "");

  /** A command that was typed. */
  private record Asked(long atNanos, String node, String line) {}

  DockerSteps(SimWorld world, Observers observers, Ledger ledger, Workspace files) {
    this.world = world;
    this.observers = observers;
    this.ledger = ledger;
    this.files = files;
  }

  /** Types a command; its check is decided when it ends. */
  void run(Action.Docker step, int number, String node) {
    String line = step.commandWith(kept);
    long startNanos = world.nowNanos();
    var asked = new Asked(startNanos, node, line);
    latest = asked;
    observers.tell(StoryLine.Kind.COMMAND, node, "docker " + line);
    Optional<Engine> engine = world.engine(node);
    if (engine.isEmpty()) {
      DockerResult refused = noDaemon(node);
      ended(step, number, asked, refused);
      observers.dockerEnded(end(startNanos, node, line, refused));
      return;
    }
    CompletableFuture<?> unused =
        new DockerCli(engine.get(), world, files)
            .run(DockerCommandLine.parse(line))
            .whenComplete(
                (result, failure) -> {
                  if (failure != null) {
                    world.fail(failure);
                  } else {
                    ended(step, number, asked, result);
                    observers.dockerEnded(end(startNanos, node, line, result));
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

  private void ended(Action.Docker step, int number, Asked asked, DockerResult result) {
    String node = asked.node();
    long age = world.nowNanos() - asked.atNanos();
    boolean prints = !(result.stdout() + result.stderr()).isEmpty();
    if (prints && age >= (latest.equals(asked) ? LATE_NANOS : CROSSED_NANOS)) {
      observers.tell(
          StoryLine.Kind.LATE,
          node,
          "docker %s  (typed %s)".formatted(asked.line(), HumanDuration.ago(age)));
    }
    result.stdout().lines().forEach(line -> observers.tell(StoryLine.Kind.OUTPUT, node, line));
    result.stderr().lines().forEach(line -> observers.tell(StoryLine.Kind.OUTPUT, node, line));
    world
        .trace()
        .record(
            world.nowNanos(),
            node,
            "docker",
            Phrase.hashOfOutput(result.stdout() + result.stderr()) * 31L + result.exitCode());
    step.as().ifPresent(name -> kept.put(name, result.stdout().strip()));
    Optional<String> wrong = wrong(step, result);
    ledger.decide(
        number,
        wrong.isEmpty() ? Outcome.HELD : Outcome.BROKEN,
        world.nowNanos(),
        wrong.orElse(""));
  }

  private static Optional<String> wrong(Action.Docker step, DockerResult result) {
    String printed = result.stdout() + result.stderr();
    if (step.refused().isPresent()) {
      String text = step.refused().get();
      if (result.exitCode() == 0) {
        return Optional.of("it was to be refused with \"" + text + "\", and succeeded");
      }
      if (!contains(printed, text)) {
        return Optional.of(
            "it was to be refused with \"%s\", and printed: %s".formatted(text, brief(printed)));
      }
    }
    int wanted = step.exit().orElse(0);
    boolean exitMatters = step.exit().isPresent() || step.refused().isEmpty();
    if (exitMatters && result.exitCode() != wanted) {
      return Optional.of(
          "exit code %d instead of %d: %s".formatted(result.exitCode(), wanted, brief(printed)));
    }
    for (String text : step.shows()) {
      if (!contains(printed, text)) {
        return Optional.of("it does not show \"%s\": %s".formatted(text, brief(printed)));
      }
    }
    for (String text : step.lacks()) {
      if (contains(printed, text)) {
        return Optional.of("it shows \"%s\": %s".formatted(text, brief(printed)));
      }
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
