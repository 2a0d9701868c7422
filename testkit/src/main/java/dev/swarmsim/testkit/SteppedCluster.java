package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.run.steps.StepVerdict;
import dev.swarmsim.simulator.runner.verdict.Marks;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs and records a test's commands, faults and expectations, on either orchestrator. */
final class SteppedCluster {
  /** Longer than an election, and than either orchestrator takes to mark a silent node as down. */
  static final Duration AFTER_FAULTS = Duration.ofMinutes(1);

  static final long COMMAND_TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();

  /**
   * Longer than the five minutes for which kubeadm retries, and the ten of a rollout's deadline.
   */
  private static final long STEP_TIMEOUT_NANOS = Duration.ofMinutes(15).toNanos();

  private final StageDriver driver;
  private final TestRecording recording;
  private final WorldStage stage;
  private final Situations situations;
  private final TestSteps steps;
  private final CheckedStage test;
  private final FaultPlayer player;

  /**
   * The injected steps that run beside the test and must succeed, by their index in the recording.
   */
  private final Map<Integer, ScheduledStep> required = new TreeMap<>();

  /** Failures of these, which wait for the end of their event. */
  private final Deque<FailedCheck.OfStep> failed = new ArrayDeque<>();

  /** The latest required fault that has missed its target. */
  private Optional<Miss> miss = Optional.empty();

  private Optional<ScheduledStep> latestFault = Optional.empty();

  private record Miss(long timeNanos, String why) {}

  private SteppedCluster(ScenarioSpec scenario, RunOptions options) {
    this.driver = new StageDriver(scenario, options, 0);
    this.recording = new TestRecording(scenario, options);
    var marks = new Marks();
    RunOptions settings = driver.watching(options).watchedBy(recording).watchedBy(marks);
    this.stage = WorldStage.forTest(scenario, settings);
    this.situations = Situations.of(stage, marks);
    this.steps = new TestSteps(stage, recording, situations);
    this.test = new CheckedStage(stage, driver, recording);
    this.player = new FaultPlayer(test, steps);
  }

  static SteppedCluster start(ScenarioSpec scenario, RunOptions options) {
    NetworkModel given = scenario.network();
    NetworkModel network =
        PropertyTry.current().isPresent() ? given.over(given.wireOfManyRuns()) : given;
    var cluster = new SteppedCluster(scenario.but().network(network).build(), options);
    cluster.stage.afterEachEvent(cluster::throwFailedStep);
    PropertyTry.current()
        .ifPresent(current -> {
          cluster.situations.watch(Situations.QUORUM_LOST);
          current.add(cluster);
        });
    return cluster;
  }

  TestSteps steps() {
    return steps;
  }

  FaultPlayer player() {
    return player;
  }

  Situations situations() {
    return situations;
  }

  void requireCoverage(String situation, int percent) {
    if (percent < 0 || percent > 100) {
      throw new IllegalArgumentException(
          "requireCoverage needs 0 to 100 percent, but got " + percent);
    }
    situations.watch(situation);
    PropertyTry.current()
        .orElseThrow(() ->
            new IllegalStateException(
                "requireCoverage counts the tries of a jqwik property; in another test, use"
                    + " eventually"))
        .require(situation, percent);
  }

  WorldStage stage() {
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
  WorldStage.Printed command(String program, String node, String line) {
    recording.addCommand(
        stage.nowNanos() + StageCommands.STARTS_NANOS, program, stage.nodeName(node), line);
    WorldStage.Printed printed =
        test.checked(() -> stage.commands().run(program, node, line, COMMAND_TIMEOUT_NANOS));
    if (printed.exitCode() == StageCommands.TIMED_OUT) {
      recording.omit("the timeout of \"%s %s\"".formatted(program, Passwords.hide(line)));
    }
    return printed;
  }

  /** Runs a command that must succeed, and returns its standard output. */
  String output(String program, String node, String line) {
    int index = recording.size();
    WorldStage.Printed printed = command(program, node, line);
    if (printed.exitCode() != 0) {
      String error = printed.exitCode() == StageCommands.TIMED_OUT ? "" : printed.stderr().strip();
      throw test.failure(
          StageDriver.exitText(program + " " + line, printed), recording.failureOf(index, error));
    }
    recording.require(index);
    return printed.stdout();
  }

  /** Waits for the commands that run beside the test, and returns their results. */
  List<CommandResult> commands() {
    test.runUntil(
        stage.nowNanos() + COMMAND_TIMEOUT_NANOS,
        () -> steps.commands().stream().allMatch(ScheduledStep::isDone));
    finishSteps();
    return steps.commands().stream().map(ScheduledStep::result).toList();
  }

  List<CommandResult> acknowledged() {
    return commands().stream()
        .filter(command -> command.outcome() == CommandResult.Outcome.ACKNOWLEDGED)
        .toList();
  }

  /** Waits for the injected steps that must succeed. */
  private void finishSteps() {
    required.forEach(this::finish);
  }

  private void finish(int index, ScheduledStep step) {
    test.runUntil(stage.nowNanos() + STEP_TIMEOUT_NANOS, step::isDone);
    if (!step.isDone()) {
      FailedCheck.OfStep check = recording.failureOf(index, "still unfinished");
      throw test.failure(check.text() + " after " + Durations.format(STEP_TIMEOUT_NANOS), check);
    }
  }

  /** Ends a try of a property that has passed so far. */
  void endTry() {
    finishSteps();
    situations
        .conditions()
        .forEach(that ->
            driver.missingName(that).ifPresent(why -> driver.warn(that.text() + ": " + why)));
  }

  // ---- Single steps

  /** Runs a step that is written as in a scenario. */
  void inject(String text) {
    Step step =
        StageDriver.step(stage.scenario().cluster(), text, steps.nextId(), stage.nowNanos());
    int index = recording.size();
    ScheduledStep scheduled = steps.schedule(step, problem -> stepFailed(index, problem));
    test.runTo(stage.nowNanos());
    if (step.action() instanceof Fault) {
      if (!step.mayFail() && !FaultCatalogue.has(step.action(), FaultKind.Trait.RECOVERY)) {
        latestFault = Optional.of(scheduled);
      }
      scheduled
          .skipReason()
          .filter(_ -> !step.mayFail())
          .ifPresent(reason -> missed(step.action(), reason));
    } else if (StepVerdict.expectsOutput(step) || !(step.action() instanceof Action.Command)) {
      finish(index, scheduled);
      if (StepVerdict.expectsOutput(step)) {
        driver.requireTested(
            stage, Passwords.hide(step.action().toString()), scheduled.whyUntested());
      }
    } else if (!step.mayFail()) {
      // A JUnit test may end with this call, and then nothing would see a later failure.
      test.runUntil(stage.nowNanos() + StageCommands.STARTS_NANOS, scheduled::isDone);
      required.put(index, scheduled);
      if (!scheduled.isDone() && PropertyTry.current().isEmpty()) {
        driver.warn(
            "\"%s\" is still running; its failure is seen only if the test lasts until then, so end it with commands()"
                .formatted(Passwords.hide(step.action().toString())));
      }
    }
  }

  /** Three commands of etcdctl are faults in a scenario. A recovery often has nothing to undo. */
  private void missed(Action fault, String reason) {
    if (fault instanceof StoreFault.Maintain) {
      throw driver.failure(stage, fault + ": " + reason);
    } else if (!FaultCatalogue.has(fault, FaultKind.Trait.RECOVERY)) {
      player.warnOfSkip(reason);
      miss =
          Optional.of(
              new Miss(stage.nowNanos(), "\"%s\" did not happen: %s".formatted(fault, reason)));
    }
  }

  private void stepFailed(int index, CheckResult problem) {
    if (problem.outcome() == CheckResult.Outcome.BROKEN) {
      failed.add(recording.failureOf(index, problem.detail()));
    }
  }

  private void throwFailedStep() {
    if (!failed.isEmpty()) {
      FailedCheck.OfStep first = failed.remove();
      throw test.failure(first.text(), first);
    }
  }

  // ---- Time and conditions

  void runFor(Duration time) {
    test.runFor(time);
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

  void settles(Duration within, Optional<Duration> stays, String condition) {
    Claim claim = driver.settling(stage, within, stays, condition);
    var settling = new Settling(stage, claim);
    ClaimWatch watch = driver.watch(stage, claim);
    test.runUntil(claim.deadlineNanos(), watch::isDecided);
    watch.deadline();
    while (!watch.isDecided() && settling.endNanos() > stage.nowNanos()) {
      test.runUntil(settling.endNanos(), watch::isDecided);
    }
    requireHeld(claim, watch.end(), StageDriver.AFTER_DEADLINE);
    driver.requireTested(stage, claim.that().text(), whyUntested(claim).or(settling::shortfall));
  }

  void mayBeUntested(Runnable expectations) {
    driver.mayBeUntested(expectations);
  }

  void always(Duration time, String condition) {
    Condition that = driver.read(condition);
    long fromNanos = stage.nowNanos();
    long toNanos = fromNanos + time.toNanos();
    if (player.hasJustEnded()) {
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
    requireHeld(before, judge(before), " before the first fault (wait for it with eventually)");
    long plannedNanos = player.nextSecondNanos() + timeline.length().plus(after).toNanos();
    ClaimWatch watch = driver.watch(stage, Claim.always(fromNanos, Long.MAX_VALUE, that));
    List<TestSteps.Played> faults = player.play(timeline, watch::isDecided);
    test.runUntil(stage.nowNanos() + after.toNanos(), watch::isDecided);
    Claim claim = Claim.always(fromNanos, Math.max(plannedNanos, player.nextSecondNanos()), that);
    requireHeld(claim, watch.end(), "");
    player.requireEvidence(faults);
    driver.requireTested(stage, that.text(), driver.missingName(that));
  }

  private void require(Claim claim, String when) {
    requireHeld(claim, judge(claim), when);
    driver.requireTested(stage, claim.that().text(), whyUntested(claim));
  }

  private Optional<String> whyUntested(Claim claim) {
    Optional<Miss> relevant =
        miss.filter(one -> one.timeNanos() == claim.fromNanos() || !steps.anyFaultHadEffect());
    return driver
        .missingName(claim.that())
        .or(() -> relevant.map(Miss::why))
        .or(() -> unreachedFault(claim));
  }

  /** A fault that nothing has met may be what the test is about, unless it has not even struck. */
  private Optional<String> unreachedFault(Claim claim) {
    Optional<Step> idle = latestFault.filter(fault -> !fault.hadEffect()).map(ScheduledStep::step);
    if (idle.isEmpty()) {
      return Optional.empty();
    }
    Step fault = idle.get();
    String text = "\"" + fault.action() + "\" has had no effect";
    boolean timePassed = fault.atNanos() < stage.nowNanos();
    if (FaultCatalogue.has(fault.action(), FaultKind.Trait.DEFERRED)) {
      // An "expect" at the time of the injection checks the state before the fault.
      return timePassed || claim.form() != Claim.Form.AT ? Optional.of(text) : Optional.empty();
    }
    if (timePassed && (fault.atNanos() == claim.fromNanos() || !steps.anyFaultHadEffect())) {
      driver.warn(text);
    }
    return Optional.empty();
  }

  /** Advances time until a claim is decided. */
  private CheckResult judge(Claim claim) {
    ClaimWatch watch = driver.watch(stage, claim);
    test.runUntil(claim.deadlineNanos(), watch::isDecided);
    watch.deadline();
    test.runUntil(claim.toNanos(), watch::isDecided);
    if (claim.form() == Claim.Form.EVENTUALLY && stage.nowNanos() == claim.fromNanos()) {
      warnIfItTurnsFalse(claim, watch);
    }
    return watch.end();
  }

  /** After a further fault, the test may well expect the condition to be false. */
  private void warnIfItTurnsFalse(Claim claim, ClaimWatch watch) {
    int stepsBefore = steps.version();
    stage
        .cluster()
        .infrastructure()
        .queue()
        .instants()
        .atEndOf(
            claim.deadlineNanos(),
            () -> {
              if (steps.version() == stepsBefore && watch.passedTooEarly()) {
                driver.warn(
                    "eventually: "
                        + claim.that().text()
                        + ": "
                        + ClaimWatch.tooEarly("the deadline"));
              }
            });
  }

  // ---- Failures

  /** Returns the failure of a command for which no node is running. */
  AssertionError unreachable(String text, String program, String line) {
    recording.addCommand(stage.nowNanos(), program, stage.names().getFirst(), line);
    return test.failure(text, recording.failureOf(recording.size() - 1, ""));
  }

  /** Returns the report for a test that has failed by itself. */
  FailureReport ownFailure(String name) {
    return new FailureReport(name, recording, new FailedCheck.Own(stage.nodes()), stage.nowNanos());
  }

  private void requireHeld(Claim claim, CheckResult result, String when) {
    switch (result.outcome()) {
      case HELD -> {}
      case UNDECIDED -> throw test.untested(result.detail());
      case BROKEN ->
          throw test.failure(
              driver.unmet(claim.that(), result, when),
              new FailedCheck.Unmet(claim, result.detail()));
    }
  }
}
