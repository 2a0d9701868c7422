package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.base.time.Instants;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.run.cluster.ClusterEvents;
import dev.swarmsim.simulator.run.cluster.ClusterSetup;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.stage.ClusterFormationException;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.run.stage.Violations;
import dev.swarmsim.simulator.run.steps.StageSteps;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A cluster of any orchestrator whose time the caller advances. Runs of scenarios, the server,
 * lessons and the testkit all drive this class. Single-threaded: time passes only inside its
 * methods.
 */
public final class WorldStage {
  /**
   * Exit code and output of a command.
   *
   * @param exitCode 124 on timeout
   */
  public record Printed(int exitCode, String stdout, String stderr) {}

  private final SimCluster cluster;
  private final Infrastructure infrastructure;
  private final Explainer explainer;
  private final StageCommands commands;
  private final Violations violations = new Violations();
  private final List<Runnable> eventListeners = new ArrayList<>();

  private WorldStage(ClusterSetup setup) {
    RunOptions options = setup.options();
    OrchestratorProfile orchestrator = setup.scenario().orchestrator();
    problem(setup.scenario())
        .ifPresent(problem -> {
          throw new IllegalArgumentException(problem);
        });
    options
        .clusterOptions()
        .forEach(option -> orchestrator.require(option.needs(), option.subject()));
    this.cluster = Orchestrators.plugin(orchestrator).create(setup);
    this.infrastructure = cluster.infrastructure();
    setup
        .scenario()
        .servedNanos()
        .ifPresent(served -> infrastructure.streams().shiftTime(served - bootNanos()));
    this.commands = new StageCommands(this, setup.scenario().files());
    setup.events().connect(cluster);
    options.trace().ifPresent(infrastructure.trace()::listen);
    Optional<Explainer> given = explainer(options);
    this.explainer = given.orElseGet(Explainer::new);
    if (setup.explains() && given.isEmpty()) {
      watchedBy(explainer);
    }
    options.observers().forEach(this::watchedBy);
  }

  private static Optional<Explainer> explainer(RunOptions options) {
    return options.observers().stream()
        .filter(Explainer.class::isInstance)
        .map(Explainer.class::cast)
        .findFirst();
  }

  /** Returns why a scenario's orchestrator cannot run on its machines and network. */
  public static Optional<String> problem(ScenarioSpec scenario) {
    return scenario
        .cluster()
        .problem()
        .or(() ->
            scenario
                .network()
                .datagrams()
                .flatMap(_ ->
                    scenario.orchestrator().refusal(Capability.DATAGRAMS, "the network model")));
  }

  /**
   * Opens a stage with a scenario's cluster, ignoring its steps and expectations. Returns once the
   * cluster has formed. All checks run; see {@link #violations}.
   *
   * @param beginsNanos start time, in virtual nanoseconds
   * @throws ClusterFormationException if the cluster does not form
   */
  public static WorldStage open(ScenarioSpec scenario, RunOptions options, long beginsNanos) {
    return off(scenario, scenario.cluster().nodes(), options, beginsNanos).form();
  }

  /** Like {@link #open}, on the given machines, which are off until {@link #form} is called. */
  public static WorldStage off(
      ScenarioSpec scenario, List<NodePlan> machines, RunOptions options, long beginsNanos) {
    return off(
        new ClusterSetup(
            scenario, machines, options, List.of(), true, beginsNanos, new ClusterEvents()));
  }

  private static WorldStage off(ClusterSetup setup) {
    var stage = new WorldStage(setup);
    stage.infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void checkFailed(CheckFailure failure) {
            stage.violations.add(failure);
          }
        });
    return stage;
  }

  /**
   * Creates the stage for a run, with its machines off. Only the checks that the scenario names
   * run, and the caller receives their failures from the {@link Infrastructure}.
   */
  public static WorldStage forRun(ScenarioSpec scenario, RunOptions options) {
    boolean explains =
        explainer(options).isPresent()
            || scenario.exercise().isPresent()
            || scenario.steps().stream().anyMatch(step -> mayExplain(step.action()));

    return new WorldStage(
        new ClusterSetup(
            scenario,
            scenario.cluster().nodes(),
            options,
            namedChecks(scenario),
            explains,
            0,
            new ClusterEvents()));
  }

  /** A line of the shell may reach {@code explain} through a script or an alias. */
  private static boolean mayExplain(Action action) {
    return action instanceof Action.Explain
        || (action instanceof Action.Command command && command.isShell());
  }

  /** Like {@link #open}, but if the scenario names checks, only those run. */
  public static WorldStage forTest(ScenarioSpec scenario, RunOptions options) {
    var setup =
        new ClusterSetup(
            scenario,
            scenario.cluster().nodes(),
            options,
            namedChecks(scenario),
            true,
            0,
            new ClusterEvents());
    return off(setup).form();
  }

  private static List<String> namedChecks(ScenarioSpec scenario) {
    return scenario.expect().checks().stream().map(Expectations.NamedCheck::name).toList();
  }

  /**
   * Boots the machines, and returns this stage once the cluster has formed.
   *
   * @throws ClusterFormationException if it does not
   */
  public WorldStage form() {
    infrastructure.queue().advanceTo(bootNanos());
    if (!scenario().settings().raft().quorumRule().equals(QuorumRule.MAJORITY)) {
      // An unsafe rule breaks a check as soon as the second manager joins, before a caller can
      // listen.
      violations.listen(_ -> {});
    }
    Bootstrap bootstrap = cluster.bootstrap();
    CompletableFuture<Void> ready = bootstrap.ready();
    if (!await(ready, bootstrap.timeoutNanos())) {
      throw new ClusterFormationException(
          orchestrator(),
          bootstrap
              .missingAfter(bootstrap.timeoutNanos())
              .orElse("it timed out; the network or the disks may be too slow"));
    } else if (ready.isCompletedExceptionally()
        && ready.exceptionNow() instanceof Bootstrap.Failed failed) {
      throw new ClusterFormationException(orchestrator(), failed.getMessage());
    }
    ready.join();
    if (cluster.bootLeadNanos() > 0) {
      runTo(Math.max(beganNanos(), nowNanos()));
    }
    violations.throwing();
    return this;
  }

  // ---- Its parts

  public SimCluster cluster() {
    return cluster;
  }

  public ClusterView view() {
    return cluster.view();
  }

  public ScenarioSpec scenario() {
    return cluster.setup().scenario();
  }

  public OrchestratorProfile orchestrator() {
    return cluster.orchestrator();
  }

  /** Returns the clients whose commands read the scenario's files. */
  public StageCommands commands() {
    return commands;
  }

  /** Returns the clients of another user, whose commands read these files. */
  public StageCommands commands(ScenarioFiles files) {
    return new StageCommands(this, files);
  }

  public Violations violations() {
    return violations;
  }

  public Explainer explainer() {
    return explainer;
  }

  /** Adds an observer for all future events. */
  public void watchedBy(Observer observer) {
    cluster.setup().events().add(observer);
  }

  /**
   * Adds a callback that runs between events, when the facts are consistent. It must not change the
   * cluster.
   */
  public void afterEachEvent(Runnable listener) {
    eventListeners.add(listener);
  }

  // ---- Time

  /** Returns its start time, in virtual nanoseconds. */
  public long beganNanos() {
    return cluster.setup().beginsNanos();
  }

  /** Returns when its machines are first powered on, in virtual nanoseconds. */
  public long bootNanos() {
    return Math.max(0, beganNanos() - cluster.bootLeadNanos());
  }

  /** Returns the current virtual time, in nanoseconds. */
  public long nowNanos() {
    return infrastructure.nowNanos();
  }

  /** Returns the time of the next {@link #step}; {@link Long#MAX_VALUE} if there is none. */
  public long nextNanos() {
    return infrastructure.queue().instants().nextNanos();
  }

  /** Advances to a virtual time, in nanoseconds. */
  public void runTo(long timeNanos) {
    while (nextNanos() <= timeNanos) {
      step();
    }
    if (nowNanos() < timeNanos) {
      infrastructure.queue().advanceTo(timeNanos);
    }
  }

  /** Advances virtual time by a duration in nanoseconds. */
  public void runFor(long nanos) {
    runTo(nowNanos() + nanos);
  }

  /** Executes the next event, or advances to the time at which a watched fact changes by itself. */
  public void step() {
    Instants instants = infrastructure.queue().instants();
    instants.step();
    infrastructure.throwFailure();
    violations.report();
    instants.endIfOver();
    for (int i = 0; i < eventListeners.size(); i++) {
      eventListeners.get(i).run();
    }
  }

  /** Advances time until a future completes; returns false on timeout. */
  public boolean await(CompletableFuture<?> done, long timeoutNanos) {
    long deadline = nowNanos() + timeoutNanos;
    while (!done.isDone() && nextNanos() <= deadline) {
      step();
    }
    return done.isDone();
  }

  /** Returns a future that completes after a virtual delay. */
  public CompletableFuture<Void> sleep(long nanos) {
    return infrastructure.sleep(nanos);
  }

  // ---- Steps

  /** Runs a step immediately. Returns the error, such as a target that matches no machine. */
  public Optional<String> act(Step step) {
    return steps().now(renamed(step), () -> runTo(nowNanos()), _ -> {});
  }

  /** Like {@link #act}, but it is also an error if a fault misses all its targets. */
  public Optional<String> actStrictly(Step step) {
    return steps().strictly(renamed(step), () -> runTo(nowNanos()));
  }

  /** Schedules steps relative to {@link #beganNanos}. Overdue steps run immediately. */
  public void schedule(List<Step> scheduled) {
    steps().later(scheduled.stream().map(this::renamed).toList(), beganNanos(), false);
  }

  /** Schedules the scenario's own steps, in the order in which a run has them. Call it once. */
  public void scheduleScenario() {
    steps()
        .later(
            scenario().steps().stream().map(this::renamed).toList(),
            beganNanos(),
            scenario().servedNanos().isPresent() || scenario().exercise().isPresent());
  }

  private StageSteps steps() {
    return new StageSteps(commands.stepContext());
  }

  /** Returns a step whose targets have the names that this cluster uses. */
  public Step renamed(Step step) {
    return step.doing(ActionTargets.named(step.action(), this::nodeName));
  }

  /**
   * Returns the machine that a name means: m1 and cp1 are the same, unless a machine has that very
   * name.
   */
  public String nodeName(String name) {
    String own = orchestrator().nodeName(name);
    return own.equals(name) || names().contains(name) ? name : own;
  }

  /** Runs a docker command, without the word {@code docker}; see {@link StageCommands#run}. */
  public Printed docker(String node, String line, long timeoutNanos) {
    return commands.run(EngineClient.NAME, node, line, timeoutNanos);
  }

  /** Cuts the power of machines. */
  public void crash(List<String> nodes) {
    var _ =
        view()
            .faults()
            .power()
            .crash(nodes.stream().map(this::nodeName).toList(), NodeFault.Losing.UNSYNCED);
  }

  /** Starts machines that are off and daemons that are not running. */
  public void restart(List<String> nodes) {
    var _ = view().faults().restart(nodes.stream().map(this::nodeName).toList());
  }

  // ---- State

  /** Returns the facts that conditions are evaluated against. */
  public Facts facts() {
    return cluster.facts();
  }

  /** Returns the names of all machines, in plan order. */
  public List<String> names() {
    return infrastructure.names();
  }

  /** Returns the state of each node: managers, workers, spare machines. */
  public List<NodeView> nodes() {
    return names().stream().map(view()::node).toList();
  }

  /**
   * Returns a machine's Engine; empty without containers, and while its daemon is down or paused.
   */
  public Optional<Engine> engine(String node) {
    return orchestrator().has(Capability.CONTAINERS)
        ? cluster.containers().engine(node)
        : Optional.empty();
  }

  /** Returns whether a machine has a Docker daemon that is running, even if it is paused. */
  public boolean runs(String node) {
    return orchestrator().has(Capability.CONTAINERS) && cluster.containers().runsEngine(node);
  }

  /** Returns the number of events that have been executed. */
  public long events() {
    return infrastructure.queue().executed();
  }

  /** Returns the number of trace records, by which runs are compared. */
  public long recorded() {
    return infrastructure.trace().recorded();
  }

  /** Returns the current trace hash as 16 hexadecimal digits. */
  public String traceHash() {
    return infrastructure.trace().hash();
  }
}
