package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.ClusterSoftware;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.InfrastructurePlan;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.Passwords;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.text.Durations;
import dev.swarmsim.simulator.time.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of a scenario on any {@link ClusterSoftware}: forms the cluster, runs the steps,
 * evaluates the expectations and decides the verdict. {@link ScenarioRunner} adds what only an
 * orchestrator has.
 */
public final class ScenarioRun {
  private final ScenarioSpec scenario;
  private final StepContext context;
  private final Infrastructure infrastructure;
  private final long endsNanos;
  private final Ledger ledger = new Ledger();
  private final Map<String, Integer> named = new TreeMap<>();
  private final EventBudget budget;
  private final StepRunner steps;
  private final List<StepRunner> added = new ArrayList<>();
  private final ExpectationWatch expectations;
  private Bootstrap bootstrap;
  private Optional<Consumer<Action.Skip>> skips = Optional.empty();
  private boolean broken;

  /**
   * @param scenario without random choices
   * @param endsNanos when to stop; it may be before the scenario's end
   */
  ScenarioRun(ScenarioSpec scenario, StepContext context, long endsNanos) {
    this.scenario = scenario;
    this.context = context;
    this.infrastructure = context.infrastructure();
    this.endsNanos = endsNanos;
    this.budget = new EventBudget(scenario.limits());
    this.steps = new StepRunner(context, ledger);
    this.expectations =
        new ExpectationWatch(
            infrastructure.queue(), infrastructure.software().facts(), ledger, endsNanos);
    scenario.expect().checks().forEach(check -> enter(check.name(), check.line()));
    infrastructure.software().checks().stream()
        .filter(check -> !named.containsKey(check))
        .forEach(check -> enter(check, 0));
    infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void checkFailed(CheckFailure failure) {
            onFailure(failure);
          }
        });
  }

  private void enter(String check, int line) {
    named.put(check, ledger.enterNamed(check, RunResult.title(check), line));
  }

  /**
   * Runs a scenario on other software than Swarm.
   *
   * @param software creates it for the scenario's machines
   * @param log receives log lines as they occur
   * @throws IllegalArgumentException if the scenario needs a swarm, or names a check that the
   *     software lacks
   */
  public static RunResult run(
      ScenarioSpec given,
      long seed,
      Function<Infrastructure, ClusterSoftware> software,
      Consumer<RunLogLine> log) {
    ScenarioSpec scenario = ScenarioGenerator.concrete(given, seed);
    var infrastructure = new Infrastructure(InfrastructurePlan.of(scenario));
    infrastructure.install(software.apply(infrastructure));
    requireSupported(scenario, infrastructure.software());
    infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void logged(long timeNanos, String text, boolean missed) {
            log.accept(new RunLogLine(timeNanos, RunLogLine.Kind.FAULT, "", text));
          }
        });
    CommandClient client = infrastructure.software().client(scenario.files(), (path, text) -> {});
    var context =
        new StepContext(
            new Injectors(infrastructure),
            step -> client,
            (action, verdict) -> verdict.failed("only a swarm has this step"),
            log::accept);
    var run = new ScenarioRun(scenario, context, scenario.endsNanos());
    run.begin(() -> {});
    run.expectations.watch(scenario.expect());
    while (!run.over()) {
      run.step();
    }
    run.close(() -> {});
    return run.result(new Marks());
  }

  private static void requireSupported(ScenarioSpec scenario, ClusterSoftware software) {
    Expectations expect = scenario.expect();
    if (scenario.liveness().isPresent()
        || !scenario.workload().isEmpty()
        || expect.history().isPresent()
        || !expect.sometimes().isEmpty()
        || scenario.cluster().imported().isPresent()) {
      throw new IllegalArgumentException(
          "%s: liveness, workload, history, sometimes and an imported cluster need a swarm; remove them"
              .formatted(scenario.name()));
    }
    for (Expectations.NamedCheck check : expect.checks()) {
      if (!software.checks().contains(check.name())) {
        throw new IllegalArgumentException(
            "%s: there is no check \"%s\"; use one of %s"
                .formatted(scenario.name(), check.name(), software.checks()));
      }
    }
  }

  Ledger ledger() {
    return ledger;
  }

  StepRunner steps() {
    return steps;
  }

  ExpectationWatch expectations() {
    return expectations;
  }

  /**
   * Enables the step {@code skip}.
   *
   * @param quietTime skips until a virtual time, and then passes on the nanoseconds that it skipped
   */
  void allowSkips(BiConsumer<Long, LongConsumer> quietTime) {
    skips = Optional.of(skip -> skip(quietTime, skip));
    steps.onSkip(skips);
  }

  private void skip(BiConsumer<Long, LongConsumer> quietTime, Action.Skip skip) {
    long nanos = Math.min(skip.nanos(), endsNanos - infrastructure.nowNanos());
    context.log(RunLogLine.Kind.COMMAND, "", skip.toString());
    quietTime.accept(
        infrastructure.nowNanos() + nanos,
        skippedNanos -> {
          long playedSeconds = TimeUnit.NANOSECONDS.toSeconds(nanos - skippedNanos);
          context.log(
              RunLogLine.Kind.COMMAND,
              "",
              "%s has ended; %s of it were played"
                  .formatted(skip, Durations.format(TimeUnit.SECONDS.toNanos(playedSeconds))));
        });
  }

  /** Returns whether a failure has ended the run. */
  boolean broken() {
    return broken;
  }

  /**
   * Boots the cluster and schedules the steps.
   *
   * @param formed called when forming has ended, also with an error
   */
  void begin(Runnable formed) {
    bootstrap = infrastructure.software().bootstrap(Scenario.of(scenario));
    CompletableFuture<?> unused =
        bootstrap
            .formed()
            .whenComplete(
                (done, failure) -> {
                  formed.run();
                  if (failure != null && failure.getCause() instanceof Bootstrap.Failed unformed) {
                    giveUp("cluster", SwarmFormationException.message(unformed.getMessage()));
                  } else if (failure != null) {
                    infrastructure.fail(failure);
                  }
                });
    steps.schedule(scenario.steps());
  }

  /** Schedules a further step, in a context of its own. */
  void add(Step step, StepContext own) {
    added.add(new StepRunner(own, ledger));
    added.getLast().onSkip(skips);
    added.getLast().schedule(List.of(step));
  }

  boolean over() {
    return broken || infrastructure.queue().nextNanos() > endsNanos;
  }

  /** Executes the next event. */
  void step() {
    EventQueue queue = infrastructure.queue();
    queue.step();
    infrastructure.throwFailure();
    if (queue.nextNanos() > queue.nowNanos()) {
      expectations.evaluate();
    }
    if (budget.isExceeded(queue.nowNanos(), queue.executed())) {
      giveUp(
          "limits", String.format(Locale.ROOT, "more than %d events", scenario.limits().events()));
    }
  }

  /** Fails and ends a run that cannot continue. */
  private void giveUp(String check, String reason) {
    broken = true;
    ledger.decide(ledger.enter(check, 0), Outcome.BROKEN, infrastructure.nowNanos(), reason);
  }

  /** Ends the run on a violated invariant, since later events would prove nothing. */
  private void onFailure(CheckFailure failure) {
    broken = true;
    ledger.decide(named.get(failure.check()), Outcome.BROKEN, failure.timeNanos(), failure.text());
    context
        .events()
        .log(
            new RunLogLine(
                failure.timeNanos(),
                RunLogLine.Kind.CHECK,
                "",
                failure.check() + " is broken: " + failure.text()));
  }

  /**
   * Ends the run at the current time, and decides the open checks.
   *
   * @param ifComplete called if the run has reached the scenario's end; it may add findings
   */
  void close(Runnable ifComplete) {
    long now = infrastructure.nowNanos();
    infrastructure.changed();
    boolean complete = !broken && !stoppedEarly();
    if (complete && !bootstrap.formed().isDone()) {
      // The verdict stays, since faults may keep a node out.
      bootstrap
          .missingAfter(now)
          .ifPresent(
              missing ->
                  context.log(RunLogLine.Kind.NODE, "", SwarmFormationException.message(missing)));
    }
    steps.close();
    named.values().forEach(number -> ledger.decide(number, Outcome.HELD, now, ""));
    if (complete) {
      steps.excuseUnfinished();
      added.forEach(StepRunner::excuseUnfinished);
      ifComplete.run();
      findExpectationsBeforeTheirStep();
    }
    for (int number = 0; !broken && number < ledger.size(); number++) {
      if (complete) {
        ledger.decide(number, Outcome.BROKEN, now, "still unfinished when the run ended");
      } else if (ledger.open(number)) {
        ledger.leaveOpen(number, "the run was stopped before that");
      }
    }
  }

  RunResult result(Marks marks) {
    return new RunResult(
        scenario.name(),
        scenario.seed(),
        held(),
        infrastructure.trace().hash(),
        infrastructure.nowNanos(),
        infrastructure.queue().executed(),
        ledger.results(),
        infrastructure.findings(),
        marks.counts());
  }

  /**
   * The id of a step with {@code when} stands for the start of its wait, which is easily misread.
   */
  private void findExpectationsBeforeTheirStep() {
    Set<Long> times =
        Stream.concat(
                scenario.expect().at().stream().map(Expectations.Moment::timeNanos),
                scenario.expect().eventually().stream().map(Expectations.Eventually::afterNanos))
            .collect(Collectors.toSet());
    for (Step step : scenario.steps()) {
      if (step.when().isPresent() && step.id().isPresent() && times.contains(step.atNanos())) {
        infrastructure.addFinding(
            RunResult.NOT_CHECKED
                + "the time after step \"%s\": an expectation counts from the start of its wait, not from when it runs"
                    .formatted(step.id().get()));
      }
    }
  }

  /** Returns whether the options stop the run early. Undecided checks then do not fail it. */
  private boolean stoppedEarly() {
    return endsNanos < scenario.endsNanos();
  }

  /** Compares signatures; an older one may contain a password. */
  private static boolean same(Failure failure, String signature) {
    return Passwords.hide(failure.signature()).equals(Passwords.hide(signature));
  }

  private boolean held() {
    List<CheckResult> results = ledger.results();
    if (stoppedEarly() && results.stream().noneMatch(one -> one.outcome() == Outcome.BROKEN)) {
      return true;
    }
    return switch (scenario.verdict()) {
      case ExpectedVerdict.Holds() ->
          results.stream().allMatch(result -> result.outcome() == Outcome.HELD);
      case ExpectedVerdict.Breaks(var check) -> ledger.onlyBroken(check);
      case ExpectedVerdict.Fails(var signature) ->
          RunResult.failure(results, infrastructure.nowNanos())
              .filter(
                  failure ->
                      same(failure, signature) || same(failure.on(scenario.cluster()), signature))
              .isPresent();
    };
  }
}
