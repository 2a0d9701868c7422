package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.SwarmOption;
import dev.swarmsim.simulator.verdict.ScenarioRun;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.World;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Runs a scenario on its orchestrator and decides its verdict. The same scenario, seed and version
 * always produce the same events, and so the same trace hash.
 */
public final class ScenarioRunner {
  private final ScenarioRun run;

  @SuppressWarnings("deprecation") // world() returns the deprecated subtype.
  private ScenarioRunner(ScenarioSpec scenario, RunOptions options) {
    boolean swarm = scenario.orchestrator().equals(OrchestratorProfile.SWARM);
    RunSettings settings = options.toSettings();
    this.run =
        ScenarioRun.open(
            scenario,
            swarm ? settings.with(new SwarmOption.WorldFactory(World::create)) : settings);
    infrastructure()
        .install(new ReleasedSoftware(run.stage().cluster(), infrastructure().installed()));
    if (swarm) {
      world().observers().drivenBy(run.stage());
    }
  }

  /** Returns a scenario reader that validates check names, commands and their flags. */
  public static ScenarioReader reader() {
    return new ScenarioReader(Orchestrators.parser());
  }

  /** Runs a scenario. */
  public static RunResult run(ScenarioSpec scenario, RunOptions options) {
    return ScenarioRun.run(scenario, options.toSettings());
  }

  /** Opens a run that the caller advances with {@link #step}. */
  public static ScenarioRunner open(ScenarioSpec scenario, RunOptions options) {
    return new ScenarioRunner(scenario, options);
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

  /**
   * Schedules a further step.
   *
   * @param step a step with an id and a time in the future
   * @param files the files that its docker command can read
   */
  public void add(Step step, Workspace files) {
    run.add(step, simWorld().client(files));
  }

  /**
   * Returns the simulated world.
   *
   * @throws IllegalStateException if the scenario runs Kubernetes
   */
  public SimWorld simWorld() {
    if (run.stage().cluster() instanceof SwarmCluster swarm) {
      return swarm.world();
    }
    throw new IllegalStateException(
        "%s runs %s, and this needs a swarm"
            .formatted(run.stage().scenario().name(), run.stage().orchestrator().title()));
  }

  /**
   * Returns the machines, whatever runs on them.
   *
   * <p>Internal: not a supported API.
   */
  public Infrastructure infrastructure() {
    return run.stage().cluster().infrastructure();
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
    return run.nextNanos();
  }

  /**
   * Executes the next event.
   *
   * @return false if the run is over
   */
  public boolean step() {
    return run.step();
  }

  /** Ends the run at the current time and returns its result. Later checks get no verdict. */
  public RunResult end() {
    return run.end();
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
