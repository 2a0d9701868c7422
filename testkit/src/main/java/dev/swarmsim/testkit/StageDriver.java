package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.run.steps.StageSteps;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** What stepped and served clusters share: conditions, warnings, and the log in a failure. */
final class StageDriver {
  static final String AFTER_DEADLINE = " at or after its deadline";

  private static final int LAST_LINES = 20;

  private final long seed;
  private final long beganNanos;
  private final ClusterLayout cluster;
  private final ArrayDeque<RunLogLine> log = new ArrayDeque<>();
  private final ConditionSubjects names = new ConditionSubjects();
  private final Set<String> warnings = new HashSet<>();

  /** A served cluster logs on its own thread. */
  private volatile Optional<String> lateFailure = Optional.empty();

  private volatile boolean optional;

  StageDriver(ScenarioSpec scenario, RunOptions options, long beganNanos) {
    this.beganNanos = beganNanos;
    this.seed = options.seed().orElse(scenario.seed());
    this.cluster = scenario.cluster();
  }

  long seed() {
    return seed;
  }

  /** Returns the settings with which the stage must be opened. */
  RunOptions watching(RunOptions options) {
    return options.loggedTo(this::append).watchedBy(names);
  }

  /** Keeps a line for the message of a failure, and prints a warning immediately. */
  private void append(RunLogLine line) {
    if (line.text().startsWith(WorkloadName.AMBIGUOUS)) {
      System.err.println(line.text());
    }
    if (lateFailure.isEmpty() && StageSteps.isLateFailure(line)) {
      lateFailure = Optional.of(line.text());
    }
    log.addLast(line);
    if (log.size() > LAST_LINES) {
      log.removeFirst();
    }
  }

  /** Returns the first failure of a step that the control port had already accepted. */
  Optional<String> lateFailure() {
    return lateFailure;
  }

  /** Prints a warning once for this cluster, or once for all tries of a property. */
  void warn(String text) {
    if (warnings.add(text)) {
      PropertyTry.current()
          .ifPresentOrElse(
              property -> property.warn(text), () -> System.err.println("warning: " + text));
    }
  }

  /** Returns the output of a command that must have succeeded. */
  String output(WorldStage stage, String command, WorldStage.Printed printed) {
    if (printed.exitCode() != 0) {
      throw failure(stage, exitText(command, printed));
    }
    return printed.stdout();
  }

  static String exitText(String command, WorldStage.Printed printed) {
    return "%s ended with exit code %s: %s"
        .formatted(command, printed.exitCode(), printed.stderr().strip());
  }

  /** Evaluates a condition, and warns if it names a workload that has never existed. */
  boolean holds(WorldStage stage, String condition) {
    Condition that = read(condition);
    missingName(that).ifPresent(why -> warn(that.text() + ": " + why));
    return that.holds(stage.facts());
  }

  /** Ends a watch, and fails unless its claim has been tested and has held. */
  void requireHeld(WorldStage stage, Condition that, ClaimWatch watch, String when) {
    CheckResult result = watch.end();
    if (result.outcome() != CheckResult.Outcome.HELD) {
      throw failure(stage, unmet(that, result, when));
    }
    requireTested(stage, that.text(), missingName(that));
  }

  String unmet(Condition that, CheckResult result, String when) {
    return "condition not met"
        + when
        + ": "
        + result.detail()
        + missingName(that).map(why -> "; " + why).orElse("");
  }

  /**
   * Fails for an expectation that was not tested. In a property another try may test it, so the
   * property decides at its end.
   */
  void requireTested(WorldStage stage, String expectation, Optional<String> whyNot) {
    Optional<PropertyTry> property = PropertyTry.current();
    if (optional) {
      whyNot.ifPresent(why -> warn(RunResult.NOT_CHECKED + expectation + ": " + why));
    } else if (property.isPresent()) {
      property.get().expected(expectation, whyNot);
    } else if (whyNot.isPresent()) {
      throw failure(
          stage,
          "%s%s: %s. If that may happen, wrap the call in mayBeUntested"
              .formatted(RunResult.NOT_CHECKED, expectation, whyNot.get()));
    }
  }

  /** Runs expectations that only warn if they were not tested. */
  void mayBeUntested(Runnable expectations) {
    boolean before = optional;
    optional = true;
    try {
      expectations.run();
    } finally {
      optional = before;
    }
  }

  ClaimWatch watch(WorldStage stage, Claim claim) {
    names.watch(claim.that());
    return new ClaimWatch(stage.cluster(), claim, _ -> {});
  }

  /**
   * @param stays empty for an open span, which {@link Settling} ends
   */
  Claim settling(WorldStage stage, Duration within, Optional<Duration> stays, String condition) {
    if (!within.isPositive() || stays.filter(Duration::isNegative).isPresent()) {
      throw new IllegalArgumentException(
          "settles needs a positive time limit, and a time to stay true that is not negative");
    }
    long deadline = stage.nowNanos() + within.toNanos();
    return new Claim(
        Claim.Form.SETTLES,
        stage.nowNanos(),
        deadline,
        stays.map(time -> deadline + time.toNanos()).orElse(Long.MAX_VALUE),
        read(condition),
        0);
  }

  /** Describes a workload, port or state of a condition that has never existed, if any. */
  Optional<String> missingName(Condition that) {
    names.watch(that);
    return names.missingIn(that);
  }

  Condition read(String condition) {
    return read(condition, cluster);
  }

  static Condition read(String condition, ClusterLayout cluster) {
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

  /** Reads a step that is written as in a scenario, without its time. */
  static Step step(ClusterLayout cluster, String text, String id, long atNanos) {
    try {
      return ScenarioRunner.reader().step(cluster, text, id, atNanos);
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  ClusterAssertionError failure(WorldStage stage, String text) {
    var lines = new ArrayList<String>();
    lines.add(
        "at %s of virtual time, seed %s; last log lines:".formatted(time(stage.nowNanos()), seed));
    for (RunLogLine line : log) {
      lines.add("%10s  %-4s %s".formatted(time(line.timeNanos()), line.node(), line.text()));
    }
    return new ClusterAssertionError(text, lines, PropertyTry.current().isPresent());
  }

  private String time(long timeNanos) {
    return VirtualTimes.clock(timeNanos - beganNanos);
  }
}
