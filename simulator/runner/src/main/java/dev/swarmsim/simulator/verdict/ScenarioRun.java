package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.WorkloadNames;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.steps.HistoryWatch;
import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.LivenessPlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One run of a scenario on its orchestrator, to its verdict. The same scenario, seed and version
 * always produce the same events, and so the same trace hash.
 */
public final class ScenarioRun {
  private final ScenarioSpec scenario;
  private final SimStage stage;
  private final RunLoop loop;
  private final Marks marks = new Marks();
  private final long lastExpectationNanos;
  private Optional<HistoryWatch> history = Optional.empty();
  private Optional<LivenessWatch> liveness = Optional.empty();
  private Optional<SeenWatch> seen = Optional.empty();
  private Runnable findMissingServices = () -> {};

  private ScenarioRun(ScenarioSpec given, RunSettings settings) {
    this.scenario = ScenarioGenerator.concrete(given, settings.seed().orElse(given.seed()));
    this.stage = SimStage.forRun(Orchestrators.plugin(scenario.orchestrator()), scenario, settings);
    this.loop =
        new RunLoop(
            scenario,
            stage,
            Math.min(scenario.endsNanos(), settings.untilNanos().orElse(Long.MAX_VALUE)));
    this.lastExpectationNanos =
        Math.max(
            scenario.expect().lastNanos(),
            scenario.workload().stream().mapToLong(ClientsPlan::toNanos).max().orElse(0));
  }

  /** Runs a scenario. */
  public static RunResult run(ScenarioSpec scenario, RunSettings settings) {
    ScenarioRun run = open(scenario, settings);
    while (run.step()) {
      // Events schedule their successors.
    }
    return run.end();
  }

  /** Opens a run that the caller advances with {@link #step}. */
  public static ScenarioRun open(ScenarioSpec scenario, RunSettings settings) {
    var run = new ScenarioRun(scenario, settings);
    run.begin(settings);
    return run;
  }

  private void begin(RunSettings settings) {
    loop.begin(marks::formed);
    scenario.liveness().ifPresent(this::watchLiveness);
    if (settings.marks() || !scenario.expect().sometimes().isEmpty()) {
      stage.watchedBy(marks);
      stage.cluster().countMarks(marks::marked);
    }
    loop.expectations().watch(scenario.expect());
    loop.expectations().watch(scenario.expect().sometimes(), marks::marked);
    if (!scenario.seen().isEmpty()) {
      seen = Optional.of(new SeenWatch(stage, loop.ledger()));
    }
    watchServiceNames();
    history = HistoryWatch.start(stage.cluster(), loop.ledger());
    Infrastructure infrastructure = stage.cluster().infrastructure();
    settings
        .reroll()
        .ifPresent(
            other ->
                infrastructure
                    .queue()
                    .at(other.atNanos(), () -> infrastructure.streams().reroll(other.salt())));
  }

  private void watchLiveness(LivenessPlan plan) {
    var core = new LivenessCore(scenario.settings().raft().quorumRule());
    stage.watchedBy(core);
    liveness =
        Optional.of(
            new LivenessWatch(
                stage.view().faults(),
                stage.cluster().livenessGoal(),
                loop.ledger(),
                loop.steps(),
                plan,
                core));
    liveness.get().schedule();
  }

  /** Returns the conditions that can fail a run. */
  public static List<Condition> conditions(Expectations expect) {
    return Stream.of(
            expect.always().stream().map(Expectations.During::that),
            expect.never().stream().map(Expectations.During::that),
            expect.at().stream().map(Expectations.Moment::that),
            expect.eventually().stream().map(Expectations.Eventually::that))
        .flatMap(conditions -> conditions)
        .toList();
  }

  private void watchServiceNames() {
    List<Condition> aboutServices =
        conditions(scenario.expect()).stream().filter(that -> !that.services().isEmpty()).toList();
    if (!aboutServices.isEmpty()) {
      var names = new WorkloadNames();
      stage.watchedBy(names);
      findMissingServices =
          () ->
              aboutServices.stream()
                  .flatMap(that -> names.missingIn(that).stream())
                  .distinct()
                  .forEach(
                      text ->
                          stage
                              .cluster()
                              .infrastructure()
                              .addFinding(RunResult.NOT_CHECKED + text));
    }
  }

  /**
   * Schedules a further step.
   *
   * @param step a step with an id and a time in the future
   * @param client runs its command
   */
  public void add(Step step, CommandClient client) {
    loop.add(step, client);
  }

  /** Returns the stage that it drives. Advance it only with {@link #step}. */
  public SimStage stage() {
    return stage;
  }

  /** Returns the time of the next event, in virtual nanoseconds; empty if the run is over. */
  public OptionalLong nextNanos() {
    return over() ? OptionalLong.empty() : OptionalLong.of(stage.nextNanos());
  }

  private boolean over() {
    return loop.over() || settled();
  }

  /**
   * Returns whether the run can end early: liveness is decided and no expectation or workload
   * remains.
   */
  private boolean settled() {
    return liveness.isPresent()
        && seen.isEmpty()
        && liveness.get().decided()
        && stage.nowNanos() >= lastExpectationNanos;
  }

  /**
   * Executes the next event.
   *
   * @return false if the run is over
   */
  public boolean step() {
    if (over()) {
      return false;
    }
    loop.step();
    return true;
  }

  /** Ends the run at the current time and returns its result. Later checks get no verdict. */
  public RunResult end() {
    loop.close(
        () -> {
          findMissingServices.run();
          seen.ifPresent(SeenWatch::close);
        });
    history.ifPresent(watch -> watch.check(!loop.broken()));
    return loop.result(marks);
  }
}
