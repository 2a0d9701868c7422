package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.explain.Explanations;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A cluster of any orchestrator whose time the caller advances, as a server does. */
public interface ClusterStage extends Stage {
  /**
   * Opens a stage with a scenario's cluster and orchestrator. Returns once the cluster has formed.
   *
   * @param beginsNanos start time, in virtual nanoseconds
   */
  static ClusterStage open(ScenarioSpec scenario, RunOptions options, long beginsNanos) {
    return of(Orchestrators.open(scenario, options.toSettings(), beginsNanos));
  }

  /**
   * Returns a view of a stage; of a swarm, it is a {@link WorldStage}.
   *
   * <p>Internal: not a supported API.
   */
  static ClusterStage of(SimStage stage) {
    return stage.cluster() instanceof SwarmCluster
        ? new WorldStage(stage)
        : new ReleasedStage(stage);
  }

  /** Returns the start time of this world, in virtual nanoseconds. */
  long beganNanos();

  /** Returns the time of the next event; {@link Long#MAX_VALUE} if there is none. */
  long nextNanos();

  /** Returns a future that completes after a virtual delay. */
  CompletableFuture<Void> sleep(long nanos);

  /** Returns the names of all machines, in plan order. */
  List<String> names();

  /** Returns whether a machine's Docker daemon is running, even if it is paused. */
  boolean runs(String node);

  /**
   * Returns a machine's Engine; empty while its daemon is down or paused.
   *
   * <p>Internal: not a supported API.
   */
  Optional<Engine> engine(String node);

  /** Returns the number of trace records, by which runs are compared. */
  long recorded();

  /** Returns the current trace hash as 16 hexadecimal digits. */
  String traceHash();

  /**
   * Runs a step immediately.
   *
   * @return the error, such as a fault that misses all its targets; empty if the step ran
   */
  Optional<String> actStrictly(Step step);

  /** Schedules steps relative to the start of this world. Overdue steps run immediately. */
  void schedule(List<Step> steps);

  /** Adds an observer for all future events. */
  void watchedBy(Observer observer);

  /**
   * Returns the handler for invariant violations.
   *
   * <p>Internal: not a supported API.
   */
  BreachDesk breaches();

  /**
   * Returns a read-only view.
   *
   * <p>Internal: not a supported API.
   */
  ClusterLook look();

  /**
   * Returns the explanations, with times relative to the start of this world.
   *
   * <p>Internal: not a supported API.
   */
  @SuppressWarnings("deprecation")
  Explanations explanations();

  /**
   * Adds a callback that runs between events, when the facts are consistent. It must not change the
   * world.
   *
   * <p>Internal: not a supported API.
   */
  void afterEachEvent(Runnable listener);

  /**
   * Starts a docker command without advancing time.
   *
   * @param line the command without the word {@code docker}
   * @param timeoutNanos virtual time after which it is interrupted with Ctrl-C
   */
  CompletableFuture<Printed> type(String node, String line, long timeoutNanos);

  /**
   * Returns the facts that conditions are evaluated against.
   *
   * <p>Internal: not a supported API.
   */
  @Override
  Facts facts();

  /** Like {@link #open(ScenarioSpec, RunOptions, long)}. */
  static ClusterStage open(Scenario scenario, RunOptions options, long beginsNanos) {
    return open(scenario.toSpec(), options, beginsNanos);
  }
}
