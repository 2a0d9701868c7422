package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.world.QuietTime;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.SwarmClient;
import dev.swarmsim.simulator.world.World;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a scenario on its orchestrator and decides its verdict. The same scenario, seed and version
 * always produce the same events, and so the same trace hash.
 */
public final class ScenarioRunner {
  private final ScenarioSpec scenario;
  private final ScenarioRun run;
  private final Orchestration cluster;
  private final Infrastructure infrastructure;
  private final Optional<SwarmOrchestration> swarm;

  private final Optional<Reroll> reroll;
  private final Optional<HistoryWatch> history;
  private final Marks marks = new Marks();
  private final boolean counts;
  private final long lastExpectationNanos;
  private Optional<LivenessWatch> liveness = Optional.empty();

  private Runnable findMissingServices = () -> {};

  private ScenarioRunner(ScenarioSpec given, RunOptions options) {
    this.scenario = ScenarioGenerator.concrete(given, options.seed().orElse(given.seed()));

    boolean explains = options.explainRecorder().isPresent() || hasExplainStep(scenario);
    this.swarm =
        scenario.orchestrator().equals(OrchestratorProfile.SWARM)
            ? Optional.of(new SwarmOrchestration(scenario, options, explains))
            : Optional.empty();
    this.cluster = swarm.isPresent() ? swarm.get() : KubeStage.forRun(scenario, options, explains);
    this.infrastructure = cluster.context().infrastructure();
    this.run =
        new ScenarioRun(
            scenario,
            cluster.context(),
            Math.min(scenario.endsNanos(), options.untilNanos().orElse(Long.MAX_VALUE)));
    this.reroll = options.reroll();
    this.history =
        swarm.map(
            one ->
                new HistoryWatch(
                    one.stage().world(), one.stage().observers(), run.ledger(), scenario));
    this.counts = options.marks() || !scenario.expect().sometimes().isEmpty();
    this.lastExpectationNanos =
        Math.max(
            scenario.expect().lastNanos(),
            scenario.workload().stream().mapToLong(ClientsPlan::toNanos).max().orElse(0));
  }

  /** Returns a scenario reader that validates check names, commands and their flags. */
  public static ScenarioReader reader() {
    return new ScenarioReader(Checks.names(), ScenarioRunner::validateCommand)
        .withSwarmFiles(SwarmFile::parse)
        .withKubernetes(() -> KubeStage.dialect());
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
  public static RunResult run(ScenarioSpec scenario, RunOptions options) {
    ScenarioRunner run = open(scenario, options);
    while (run.step()) {
      // Events schedule their successors.
    }
    return run.end();
  }

  /** Opens a run that the caller advances with {@link #step}. */
  public static ScenarioRunner open(ScenarioSpec scenario, RunOptions options) {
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

  private static boolean hasExplainStep(ScenarioSpec scenario) {
    return scenario.steps().stream().anyMatch(step -> step.action() instanceof Action.Explain);
  }

  private void begin() {
    swarm.ifPresent(
        one -> run.allowSkips((end, done) -> QuietTime.skipUntil(one.stage().world(), end, done)));
    run.begin(marks::formed);
    scenario
        .liveness()
        .ifPresent(
            plan -> {
              var core = new LivenessCore(scenario.settings().raft().quorumRule());
              cluster.watchedBy(core);
              liveness =
                  Optional.of(
                      new LivenessWatch(
                          cluster.context().faults(),
                          cluster.convergence(),
                          run.ledger(),
                          run.steps(),
                          plan,
                          core));
              liveness.get().schedule();
            });
    if (counts) {
      cluster.watchedBy(marks);
      cluster.count(marks);
    }

    run.expectations().watch(scenario.expect());
    run.expectations().watch(scenario.expect().sometimes(), marks::marked);
    watchServiceNames();
    history.ifPresent(HistoryWatch::schedule);
    reroll.ifPresent(
        other ->
            infrastructure
                .queue()
                .at(other.atNanos(), () -> infrastructure.streams().reroll(other.salt())));
  }

  private void watchServiceNames() {
    Expectations expect = scenario.expect();
    List<Condition> aboutServices =
        Stream.of(
                expect.always().stream().map(Expectations.During::that),
                expect.never().stream().map(Expectations.During::that),
                expect.at().stream().map(Expectations.Moment::that),
                expect.eventually().stream().map(Expectations.Eventually::that))
            .flatMap(conditions -> conditions)
            .filter(that -> !that.services().isEmpty())
            .toList();
    if (!aboutServices.isEmpty()) {
      Function<Condition, Optional<String>> missing = cluster.missingServices();
      findMissingServices =
          () ->
              aboutServices.stream()
                  .flatMap(that -> missing.apply(that).stream())
                  .distinct()
                  .forEach(text -> infrastructure.addFinding(RunResult.NOT_CHECKED + text));
    }
  }

  /**
   * Schedules a further step.
   *
   * @param step a step with an id and a time in the future
   * @param files the files that its docker command can read
   */
  public void add(Step step, Workspace files) {
    run.add(step, swarmStage().stepContext(new SwarmClient(simWorld(), files)));
  }

  /**
   * Returns the simulated world.
   *
   * @throws IllegalStateException if the scenario runs Kubernetes
   */
  public SimWorld simWorld() {
    return swarmStage().world();
  }

  private WorldStage swarmStage() {
    return swarm
        .orElseThrow(
            () ->
                new IllegalStateException(
                    scenario.name() + " runs Kubernetes, and this needs a swarm"))
        .stage();
  }

  /**
   * Returns the machines, whatever runs on them.
   *
   * <p>Internal: not a supported API.
   */
  public Infrastructure infrastructure() {
    return infrastructure;
  }

  /**
   * Returns the world under its former type.
   *
   * @deprecated use {@link #simWorld}
   */
  @Deprecated
  public World world() {
    return (World) simWorld();
  }

  /** Returns the time of the next event, in virtual nanoseconds; empty if the run is over. */
  public OptionalLong nextNanos() {
    return over() ? OptionalLong.empty() : OptionalLong.of(infrastructure.queue().nextNanos());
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
        && infrastructure.nowNanos() >= lastExpectationNanos;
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
    run.close(findMissingServices);
    history.ifPresent(watch -> watch.check(!run.broken()));
    return run.result(marks);
  }

  /** Like {@link #run(ScenarioSpec, RunOptions)}. */
  public static RunResult run(Scenario scenario, RunOptions options) {
    return run(scenario.toSpec(), options);
  }

  /** Like {@link #open(ScenarioSpec, RunOptions)}. */
  public static ScenarioRunner open(Scenario scenario, RunOptions options) {
    return open(scenario.toSpec(), options);
  }
}
