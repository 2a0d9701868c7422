package dev.swarmsim.testkit;

import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.Stage;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import dev.swarmsim.simulator.text.Durations;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a test does with a cluster of either orchestrator: steps, conditions, and their failures.
 */
final class StageDriver {
  static final long COMMAND_TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();

  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();
  private static final int LAST_LINES = 20;

  private final long seed;
  private final long beganNanos;
  private final ClusterLayout cluster;
  private final ArrayDeque<RunLogLine> log = new ArrayDeque<>();
  private int steps;

  StageDriver(ScenarioSpec scenario, RunOptions options, long beganNanos) {
    this.beganNanos = beganNanos;
    this.seed = options.seed().orElse(scenario.seed());
    this.cluster = scenario.cluster();
  }

  long seed() {
    return seed;
  }

  /** Keeps a line for the message of a failure, and prints a warning immediately. */
  void append(RunLogLine line) {
    if (line.text().startsWith(WorkloadName.AMBIGUOUS)) {
      System.err.println(line.text());
    }
    log.addLast(line);
    if (log.size() > LAST_LINES) {
      log.removeFirst();
    }
  }

  /** Runs a step that is written as in a scenario. */
  void inject(SimStage stage, String text) {
    try {
      Step step = Orchestrators.parser().step(cluster, text, "step-" + ++steps, stage.nowNanos());
      Optional<String> error = stage.act(step);
      if (error.isPresent()) {
        throw failure(stage, step.action() + ": " + error.get());
      }
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  void inject(SimStage stage, FaultSchedule schedule) {
    for (FaultSchedule.Fault fault : schedule.faults()) {
      stage.runFor(fault.pause().toNanos());
      var unused = stage.act(fault.step("step-" + ++steps, stage.nowNanos()));
      stage.runFor(fault.length().toNanos());
    }
  }

  /** Returns the output of a command that must have succeeded. */
  String output(Stage stage, String command, Stage.Printed printed) {
    if (printed.exitCode() != 0) {
      throw failure(
          stage,
          "%s ended with exit code %s: %s"
              .formatted(command, printed.exitCode(), printed.stderr().strip()));
    }
    return printed.stdout();
  }

  boolean holds(Stage stage, String condition) {
    return read(condition).holds(stage.facts());
  }

  void expect(Stage stage, String condition) {
    Condition that = read(condition);
    if (!that.holds(stage.facts())) {
      throw failure(stage, "condition not met: " + that.explain(stage.facts()));
    }
  }

  void eventually(Stage stage, Duration within, String condition) {
    Condition that = read(condition);
    long deadline = stage.nowNanos() + within.toNanos();
    while (!that.holds(stage.facts())) {
      if (stage.nowNanos() >= deadline) {
        throw failure(
            stage,
            "condition not met within %s: %s"
                .formatted(Durations.format(within.toNanos()), that.explain(stage.facts())));
      }
      stage.runTo(Math.min(deadline, stage.nowNanos() + POLL_NANOS));
    }
  }

  void always(Stage stage, Duration time, String condition) {
    long end = stage.nowNanos() + time.toNanos();
    expect(stage, condition);
    while (stage.nowNanos() < end) {
      stage.runTo(Math.min(end, stage.nowNanos() + POLL_NANOS));
      expect(stage, condition);
    }
  }

  private Condition read(String condition) {
    try {
      return ExpressionParser.parse(condition, Vocabularies.of(cluster));
    } catch (ExpressionException invalid) {
      throw new IllegalArgumentException(
          "\"%s\" is not a condition: %s%s"
              .formatted(
                  condition,
                  invalid.getMessage(),
                  invalid.suggestion().map(near -> "; did you mean: " + near).orElse("")),
          invalid);
    }
  }

  AssertionError failure(Stage stage, String text) {
    return new AssertionError(
        "%s%n  at %s of virtual time, seed %s; last log lines:%n%s"
            .formatted(
                text,
                Durations.format(stage.nowNanos() - beganNanos),
                seed,
                log.stream().map(this::line).collect(Collectors.joining("\n"))));
  }

  private String line(RunLogLine line) {
    return String.format(
        Locale.ROOT,
        "  %10.3f s  %-4s %s",
        (line.timeNanos() - beganNanos) / 1e9,
        line.node(),
        line.text());
  }
}
