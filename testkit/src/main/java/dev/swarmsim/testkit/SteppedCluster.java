package dev.swarmsim.testkit;

import dev.swarmsim.simulator.cluster.evaluator.ClaimWatch;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.stage.StageCommands;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.Stage;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs and records a test's commands, faults and expectations, on either orchestrator. */
final class SteppedCluster {
  /** Longer than an election, and than either orchestrator takes to mark a silent node as down. */
  static final Duration AFTER_FAULTS = Duration.ofMinutes(1);

  private static final long COMMAND_TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();

  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  private final StageDriver driver;
  private final TestRecording recording;
  private final SimStage stage;
  private int steps;

  /** When the last {@code inject} of several faults returned; -1 before the first. */
  private long faultsEndedNanos = -1;

  SteppedCluster(ScenarioSpec scenario, RunOptions options) {
    this.driver = new StageDriver(scenario, options, 0);
    this.recording = new TestRecording(scenario, options);
    this.stage = Orchestrators.open(scenario, driver.watching(options).watchedBy(recording), 0);
  }

  SimStage stage() {
    return stage;
  }

  TestRecording recording() {
    return recording;
  }

  long seed() {
    return driver.seed();
  }

  // ---- Commands

  /** Runs a command that may fail. */
  Stage.Printed command(String node, String line) {
    String client = stage.orchestrator().client();
    recording.addCommand(stage.nowNanos() + StageCommands.STARTS_NANOS, stage.nodeName(node), line);
    Stage.Printed printed =
        checked(() -> stage.commands().run(client, node, line, COMMAND_TIMEOUT_NANOS));
    if (printed.exitCode() == StageCommands.TIMED_OUT) {
      recording.omit("the timeout of \"%s %s\"".formatted(client, Passwords.hide(line)));
    }
    return printed;
  }

  /** Runs a command that must succeed, and returns its standard output. */
  String output(String node, String line) {
    Stage.Printed printed = command(node, line);
    if (printed.exitCode() != 0) {
      String command = stage.orchestrator().client() + " " + line;
      String error = printed.exitCode() == StageCommands.TIMED_OUT ? "" : printed.stderr().strip();
      throw failure(StageDriver.exitText(command, printed), new FailedCheck.LastStep(error));
    }
    recording.requireLastStep();
    return printed.stdout();
  }

  // ---- Faults

  /** Runs a step that is written as in a scenario. */
  void inject(String text) {
    Step step = parse(text);
    recording.add(stage.renamed(step));
    Optional<String> error = checked(() -> stage.act(step));
    if (error.isPresent()) {
      throw failure(step.action() + ": " + error.get(), new FailedCheck.LastStep(error.get()));
    }
  }

  void inject(FaultSchedule schedule) {
    for (FaultSchedule.Fault fault : schedule.faults()) {
      runFor(fault.pause());
      ScheduledFault scheduled = schedule(fault.step(nextId(), stage.nowNanos()));
      runFor(fault.length());
      warnIfSkipped(scheduled);
      faultsEndedNanos = stage.nowNanos();
    }
  }

  void inject(FaultTimeline timeline) {
    long originNanos = nextSecondNanos();
    List<ScheduledFault> faults = schedule(timeline, originNanos);
    runTo(originNanos + timeline.length().toNanos());
    requireEvidence(faults);
    faultsEndedNanos = stage.nowNanos();
  }

  private Step parse(String text) {
    try {
      return Orchestrators.parser()
          .step(stage.scenario().cluster(), text, nextId(), stage.nowNanos());
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** The id seeds the choice of a random target. */
  private String nextId() {
    return "step-" + ++steps;
  }

  /** A timeline starts at a whole second, so that its scenario has readable times. */
  private long nextSecondNanos() {
    return (stage.nowNanos() / SECOND_NANOS + 1) * SECOND_NANOS;
  }

  private List<ScheduledFault> schedule(FaultTimeline timeline, long originNanos) {
    var faults = new ArrayList<ScheduledFault>();
    for (FaultTimeline.Entry entry : timeline.entries()) {
      faults.add(schedule(entry.step(nextId(), originNanos)));
    }
    return faults;
  }

  private ScheduledFault schedule(Step step) {
    Step renamed = stage.renamed(step);
    recording.add(renamed);
    return new ScheduledFault(stage, renamed);
  }

  private void warnIfSkipped(ScheduledFault fault) {
    fault.skipReason().ifPresent(reason -> driver.warn("a fault was skipped: " + reason));
  }

  /** Random faults cannot all fit the cluster's state, so a property may skip some, but not all. */
  private void requireEvidence(List<ScheduledFault> faults) {
    Optional<RunningProperty> property = RunningProperty.current();
    for (ScheduledFault fault : faults) {
      if (property.isEmpty() && fault.skipReason().isPresent()) {
        throw untested(
            "\"%s\" could not be injected: %s"
                .formatted(fault.step().action(), fault.skipReason().get()));
      }
      warnIfSkipped(fault);
    }
    if (faults.stream().noneMatch(ScheduledFault::hadEffect)) {
      property.ifPresent(running -> running.discardTry("no fault had an effect"));
      throw untested("no fault had an effect");
    }
  }

  // ---- Time and conditions

  void runFor(Duration time) {
    runTo(stage.nowNanos() + time.toNanos());
  }

  private void runTo(long timeNanos) {
    var unused =
        checked(
            () -> {
              stage.runTo(timeNanos);
              return true;
            });
  }

  boolean holds(String condition) {
    return driver.holds(stage, condition);
  }

  void expect(String condition) {
    require(Claim.at(stage.nowNanos(), driver.read(condition), 0), "");
  }

  void eventually(Duration within, String condition) {
    long now = stage.nowNanos();
    require(
        Claim.eventually(now, now + within.toNanos(), driver.read(condition), 0),
        " within " + Durations.format(within.toNanos()));
  }

  void settles(Duration within, Duration stays, String condition) {
    Claim claim = driver.settling(stage, within, stays, condition);
    CheckResult result = judge(claim);
    driver.requireNames(stage, claim.that());
    requireHeld(claim, result, StageDriver.AFTER_DEADLINE);
  }

  void always(Duration time, String condition) {
    Condition that = driver.read(condition);
    long fromNanos = stage.nowNanos();
    long toNanos = fromNanos + time.toNanos();
    if (fromNanos == faultsEndedNanos) {
      driver.warn(
          "always tests \""
              + condition
              + "\" only after the injected faults have ended; to test it while they happen, use"
              + " alwaysUnder(faults, condition)");
    }
    require(Claim.always(fromNanos, toNanos, that), "");
  }

  void alwaysUnder(FaultTimeline timeline, Duration after, String condition) {
    if (after.isNegative()) {
      throw new IllegalArgumentException("the time after the faults is negative: " + after);
    }
    Condition that = driver.read(condition);
    long fromNanos = stage.nowNanos();
    Claim before = Claim.at(fromNanos, that, 0);
    CheckResult first = judge(before);
    if (first.outcome() != CheckResult.Outcome.HELD) {
      driver.requireNames(stage, that);
    }
    requireHeld(before, first, " before the first fault (wait for it with eventually)");
    long originNanos = nextSecondNanos();
    long toNanos = originNanos + timeline.length().plus(after).toNanos();
    List<ScheduledFault> faults = schedule(timeline, originNanos);
    Claim claim = Claim.always(fromNanos, toNanos, that);
    CheckResult result = judge(claim);
    driver.requireNames(stage, that);
    requireHeld(claim, result, "");
    requireEvidence(faults);
  }

  private void require(Claim claim, String when) {
    CheckResult result = judge(claim);
    driver.missingName(claim.that()).ifPresent(driver::warn);
    requireHeld(claim, result, when);
  }

  /** Advances time until a claim is decided. */
  private CheckResult judge(Claim claim) {
    ClaimWatch watch = driver.watch(stage, claim);
    runWhileOpen(watch, claim.deadlineNanos());
    watch.deadline();
    runWhileOpen(watch, claim.toNanos());
    if (claim.form() == Claim.Form.EVENTUALLY && stage.nowNanos() == claim.fromNanos()) {
      warnIfItTurnsFalse(claim, watch);
    }
    return watch.end();
  }

  private void runWhileOpen(ClaimWatch watch, long toNanos) {
    while (stage.nowNanos() < toNanos && !watch.isDecided()) {
      runTo(Math.min(toNanos, stage.nextNanos()));
    }
  }

  /** After a further fault, the test may well expect the condition to be false. */
  private void warnIfItTurnsFalse(Claim claim, ClaimWatch watch) {
    int stepsBefore = steps;
    stage
        .cluster()
        .infrastructure()
        .queue()
        .instants()
        .atEndOf(
            claim.deadlineNanos(),
            () -> {
              if (steps == stepsBefore && watch.passedTooEarly()) {
                driver.warn(
                    "eventually: "
                        + claim.that().text()
                        + ": "
                        + ClaimWatch.tooEarly("the deadline"));
              }
            });
  }

  // ---- Failures

  /** Runs a task that advances time, and reports an invariant that it violates. */
  private <T> T checked(Supplier<T> task) {
    try {
      return task.get();
    } catch (BrokenInvariantException broken) {
      var check = new FailedCheck.Invariant(broken.violation().check());
      throw new FailureReport(recording, check, stage.nowNanos()).attachTo(broken);
    }
  }

  /** Returns the failure of a command for which no node is running. */
  AssertionError unreachable(String text, String line) {
    recording.addCommand(stage.nowNanos(), stage.names().getFirst(), line);
    return failure(text, new FailedCheck.LastStep(""));
  }

  /** Returns a failure for lack of evidence. It has no scenario, because a run would pass. */
  private AssertionError untested(String text) {
    return driver.failure(stage, RunResult.NOT_CHECKED + text);
  }

  private void requireHeld(Claim claim, CheckResult result, String when) {
    switch (result.outcome()) {
      case HELD -> {}
      case UNDECIDED -> throw untested(result.detail());
      case BROKEN ->
          throw failure(
              "condition not met" + when + ": " + result.detail(),
              new FailedCheck.Unmet(claim, result.detail()));
    }
  }

  private AssertionError failure(String text, FailedCheck check) {
    return new FailureReport(recording, check, stage.nowNanos())
        .attachTo(driver.failure(stage, text));
  }
}
