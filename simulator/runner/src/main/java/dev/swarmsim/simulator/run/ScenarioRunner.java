package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.SwarmClient;
import dev.swarmsim.simulator.world.World;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a scenario on a swarm and decides its verdict. The same scenario, seed and version always
 * produce the same events, and so the same trace hash.
 */
public final class ScenarioRunner {
  private final Scenario scenario;
  private final ScenarioRun run;
  private final WorldStage stage;
  private final SimWorld world;

  private final Optional<Reroll> reroll;
  private final HistoryWatch history;
  private final Marks marks = new Marks();
  private final boolean counts;
  private final long lastExpectationNanos;
  private Optional<LivenessWatch> liveness = Optional.empty();

  private final ServiceNames services;
  private List<Condition> aboutServices = List.of();

  private ScenarioRunner(Scenario given, RunOptions options) {
    this.scenario = ScenarioGenerator.concrete(given, options.seed().orElse(given.seed()));

    this.services = new ServiceNames(scenario.cluster());
    var checks = new LinkedHashSet<String>();
    scenario.expect().checks().forEach(check -> checks.add(check.name()));
    if (checks.isEmpty()) {
      checks.addAll(Checks.names());
    }
    List<Checks.Kind> custom = options.customChecks();
    custom.forEach(kind -> checks.add(kind.name()));
    this.stage =
        new WorldStage(
            scenario,
            scenario.cluster().nodes(),
            options,
            options.explainRecorder().isPresent() || hasExplainStep(scenario),
            new Checks(checks, custom, this::onViolation),
            new BreachDesk());
    this.world = stage.world();
    CommandClient client =
        world.infrastructure().software().client(scenario.files(), stage.observers()::fileRead);
    this.run =
        new ScenarioRun(
            scenario,
            stage.stepContext(client),
            Math.min(scenario.endsNanos(), options.untilNanos().orElse(Long.MAX_VALUE)));
    this.reroll = options.reroll();
    this.history = new HistoryWatch(world, stage.observers(), run.ledger(), scenario);
    this.counts = options.marks() || !scenario.expect().sometimes().isEmpty();
    this.lastExpectationNanos =
        Math.max(
            scenario.expect().lastNanos(),
            scenario.workload().stream().mapToLong(ClientsPlan::toNanos).max().orElse(0));
  }

  private void onViolation(Violation violation) {
    world
        .infrastructure()
        .checkFailed(new CheckFailure(violation.check(), violation.timeNanos(), violation.text()));
  }

  /** Returns a scenario reader that validates check names, docker commands and their flags. */
  public static ScenarioReader reader() {
    return new ScenarioReader(Checks.names(), ScenarioRunner::validateCommand)
        .withSwarmFiles(SwarmFile::parse);
  }

  /** Validates a docker command line and returns the error, if any. */
  private static Optional<String> validateCommand(String line) {
    try {
      return DockerCli.validate(DockerCommandLine.parse(line));
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Runs a scenario. */
  public static RunResult run(Scenario scenario, RunOptions options) {
    ScenarioRunner run = open(scenario, options);
    while (run.step()) {
      // Events schedule their successors.
    }
    return run.end();
  }

  /** Opens a run that the caller advances with {@link #step}. */
  public static ScenarioRunner open(Scenario scenario, RunOptions options) {
    var runner = new ScenarioRunner(scenario, options);
    runner.begin();
    return runner;
  }

  /**
   * Runs a scenario and passes on its log.
   *
   * @deprecated use {@link RunOptions#loggedTo}
   */
  @Deprecated
  public static RunResult run(Scenario scenario, RunOptions options, Consumer<StoryLine> log) {
    return run(scenario, options.loggedTo(StoryLine.adapt(log)));
  }

  /**
   * Opens a run that passes on its log.
   *
   * @deprecated use {@link RunOptions#loggedTo}
   */
  @Deprecated
  public static ScenarioRunner open(
      Scenario scenario, RunOptions options, Consumer<StoryLine> log) {
    return open(scenario, options.loggedTo(StoryLine.adapt(log)));
  }

  private static boolean hasExplainStep(Scenario scenario) {
    return scenario.steps().stream().anyMatch(step -> step.action() instanceof Action.Explain);
  }

  private void begin() {
    run.begin(marks::formed);
    scenario
        .liveness()
        .ifPresent(
            plan -> {
              var core = new LivenessCore(scenario.settings().raft().quorumRule());
              stage.observers().add(core);
              liveness =
                  Optional.of(new LivenessWatch(world, run.ledger(), run.steps(), plan, core));
              liveness.get().schedule();
            });
    if (counts) {
      stage.observers().add(marks);
    }

    run.expectations().watch(scenario.expect());
    run.expectations().watch(scenario.expect().sometimes(), marks::marked);
    watchServiceNames();
    history.schedule();
    reroll.ifPresent(
        other -> world.queue().at(other.atNanos(), () -> world.streams().reroll(other.salt())));
  }

  private void watchServiceNames() {
    Expectations expect = scenario.expect();
    aboutServices =
        Stream.of(
                expect.always().stream().map(Expectations.During::that),
                expect.never().stream().map(Expectations.During::that),
                expect.at().stream().map(Expectations.Moment::that),
                expect.eventually().stream().map(Expectations.Eventually::that))
            .flatMap(conditions -> conditions)
            .filter(that -> !that.services().isEmpty())
            .toList();
    if (!aboutServices.isEmpty()) {
      stage.observers().add(services);
    }
  }

  /**
   * Schedules a further step.
   *
   * @param step a step with an id and a time in the future
   * @param files the files that its docker command can read
   */
  public void add(Step step, Workspace files) {
    run.add(step, stage.stepContext(new SwarmClient(world, files)));
  }

  /** Returns the simulated world. */
  public SimWorld simWorld() {
    return world;
  }

  /**
   * Returns the world under its former type.
   *
   * @deprecated use {@link #simWorld}
   */
  @Deprecated
  public World world() {
    return (World) world;
  }

  /** Returns the time of the next event, in virtual nanoseconds; empty if the run is over. */
  public OptionalLong nextNanos() {
    return over() ? OptionalLong.empty() : OptionalLong.of(world.queue().nextNanos());
  }

  private boolean over() {
    return run.over() || settled();
  }

  /**
   * Returns whether the run can end early: liveness is decided and no expectation or workload
   * remains.
   */
  private boolean settled() {
    return liveness.isPresent()
        && liveness.get().decided()
        && world.nowNanos() >= lastExpectationNanos;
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
    run.step();
    return true;
  }

  /** Ends the run at the current time and returns its result. Later checks get no verdict. */
  public RunResult end() {
    run.close(this::findMissingServices);
    history.check(!run.broken());
    return run.result(marks);
  }

  private void findMissingServices() {
    aboutServices.stream()
        .flatMap(that -> services.missingIn(that).stream())
        .distinct()
        .forEach(missing -> world.infrastructure().addFinding(RunResult.NOT_CHECKED + missing));
  }
}
