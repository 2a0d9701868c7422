package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.orchestrator.OrchestratorLoops;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.explain.Explanations;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.Stage.Printed;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.world.Answer;
import dev.swarmsim.simulator.world.Faults;
import dev.swarmsim.simulator.world.Obstacles;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.SwarmClient;
import dev.swarmsim.simulator.world.Troubles;
import dev.swarmsim.simulator.world.World;
import dev.swarmsim.simulator.world.WorldCapture;
import dev.swarmsim.simulator.world.WorldFacts;
import dev.swarmsim.simulator.world.WorldPlan;
import dev.swarmsim.simulator.world.node.ControlQuota;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A {@link Stage} with its own world, in which all invariants are checked. A violation throws,
 * unless a listener is set with {@link BreachDesk#listen}.
 */
public final class WorldStage implements Stage, ClusterStage {
  private static final int TIMED_OUT = 124;

  /**
   * Startup time of a docker process. Keeps consecutive commands from having the same timestamp.
   */
  private static final long DOCKER_STARTS_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final SimWorld world;
  private final Observers observers;
  private final SwarmClient client;
  private final Facts facts;
  private final BreachDesk breaches;
  private final ExplainRecorder explainRecorder;
  private final List<Runnable> eventListeners = new ArrayList<>();
  private long beganNanos;

  /** Creates a stage with all checks enabled and all machines off. */
  private static WorldStage poweredOff(
      ScenarioSpec scenario, List<NodePlan> nodes, RunOptions options) {
    var breaches = new BreachDesk();
    var checks = Checks.allWith(options.customChecks(), breaches::add);
    return new WorldStage(scenario, nodes, options, true, checks, breaches);
  }

  /**
   * Creates a stage with all machines off.
   *
   * @param explains whether to record explanations
   * @param checks the invariants to check
   * @param breaches handler for their violations
   */
  @SuppressWarnings("deprecation") // ScenarioRunner.world() returns the deprecated subtype.
  WorldStage(
      ScenarioSpec scenario,
      List<NodePlan> nodes,
      RunOptions options,
      boolean explains,
      Checks checks,
      BreachDesk breaches) {
    this.breaches = breaches;
    this.explainRecorder = options.explainRecorder().orElseGet(ExplainRecorder::new);
    World created =
        World.create(
            WorldPlan.of(
                scenario,
                options.seed().orElse(scenario.seed()),
                nodes,
                options.wire().orElse(scenario.network().wire()),
                new ScenarioWorkload(scenario.containers(), SwarmFile.of(scenario)),
                options.members(),
                options.loops().orElseGet(() -> loops(explains))),
            checks);
    this.world = created;
    this.observers = created.observers();
    options.trace().ifPresent(world.trace()::listen);
    if (explains) {
      explainRecorder.explainSilenceWith(new Obstacles(world)::between);
      explainRecorder.explainMachinesWith(new Troubles(world));
      observers.add(explainRecorder);
    }
    options.observers().stream()
        .filter(one -> !(one instanceof AddedCheck))
        .forEach(observers::add);
    this.facts = new WorldFacts(world);
    this.client = new SwarmClient(world, scenario.files(), (path, text) -> {});
  }

  /** Returns all control loops. They report placement decisions to the recorder, if one is kept. */
  private List<LoopFactory> loops(boolean explains) {
    return explains ? OrchestratorLoops.all(explainRecorder::placed) : OrchestratorLoops.all();
  }

  /**
   * Opens a stage with a scenario's cluster, ignoring its steps and expectations. Returns once the
   * swarm has formed.
   */
  public static WorldStage open(ScenarioSpec scenario, long seed) {
    return open(scenario, RunOptions.DEFAULT.withSeed(seed));
  }

  /** Opens a stage with run options, which may supply different {@link RaftNode}s. */
  public static WorldStage open(ScenarioSpec scenario, RunOptions options) {
    return open(scenario, options, 0);
  }

  /**
   * Opens a stage that starts at a later virtual time, and so at a later date. A cluster without
   * managers forms no swarm.
   *
   * @param beginsNanos start time, in virtual nanoseconds
   */
  public static WorldStage open(ScenarioSpec scenario, RunOptions options, long beginsNanos) {
    var stage = poweredOff(scenario, scenario.cluster().nodes(), options);
    stage.world.queue().advanceTo(beginsNanos);
    stage.beganNanos = beginsNanos;
    if (!scenario.settings().raft().quorumRule().equals(QuorumRule.MAJORITY)) {
      // An unsafe rule breaks a check as soon as the second manager joins, before a caller can
      // listen.
      stage.breaches.listen(expected -> {});
    }
    stage.awaitReady(stage.world.infrastructure().software().bootstrap(Scenario.of(scenario)));
    stage.breaches.throwing();
    return stage;
  }

  private void awaitReady(Bootstrap bootstrap) {
    CompletableFuture<Void> ready = bootstrap.ready();
    if (!await(ready, bootstrap.timeoutNanos())) {
      throw new SwarmFormationException(
          bootstrap.missingAfter(bootstrap.timeoutNanos()).orElse("it timed out"));
    }
    if (ready.isCompletedExceptionally()
        && ready.exceptionNow() instanceof Bootstrap.Failed failed) {
      throw new SwarmFormationException(failed.getMessage());
    }
    ready.join();
  }

  /**
   * Opens a stage whose machines are not yet in a swarm.
   *
   * <p>Internal: not a supported API.
   *
   * @param scenario supplies the settings; its cluster, steps and expectations are ignored
   */
  public static WorldStage openUnformed(
      ScenarioSpec scenario, List<NodePlan> nodes, RunOptions options) {
    var stage = poweredOff(scenario, nodes, options);
    stage.world.boot();
    return stage;
  }

  /**
   * Opens a stage that passes on its log.
   *
   * @deprecated use {@link RunOptions#loggedTo}
   */
  @Deprecated
  public static WorldStage open(Scenario scenario, long seed, Consumer<StoryLine> log) {
    return open(scenario, RunOptions.DEFAULT.withSeed(seed).loggedTo(StoryLine.adapt(log)));
  }

  /**
   * Opens a stage that passes on its log.
   *
   * @deprecated use {@link RunOptions#loggedTo}
   */
  @Deprecated
  public static WorldStage open(Scenario scenario, RunOptions options, Consumer<StoryLine> log) {
    return open(scenario, options.loggedTo(StoryLine.adapt(log)));
  }

  /**
   * Opens a stage that passes on its log.
   *
   * @deprecated use {@link RunOptions#loggedTo}
   */
  @Deprecated
  public static WorldStage open(
      Scenario scenario, RunOptions options, long beginsNanos, Consumer<StoryLine> log) {
    return open(scenario, options.loggedTo(StoryLine.adapt(log)), beginsNanos);
  }

  /**
   * Opens a stage that passes on its log.
   *
   * @deprecated use {@link RunOptions#loggedTo}
   */
  @Deprecated
  public static WorldStage openUnformed(
      Scenario scenario, List<NodePlan> nodes, RunOptions options, Consumer<StoryLine> log) {
    return openUnformed(scenario, nodes, options.loggedTo(StoryLine.adapt(log)));
  }

  /** Limits the control requests of all Engines. A replay needs the same limit. */
  public void limitRequests(ControlQuota quota) {
    world.limitRequests(quota);
  }

  /** Returns the current state of the swarm as a swarm file. A manager must be running. */
  public SwarmFile capture() {
    return WorldCapture.of(world);
  }

  /** Returns the fault injector. */
  public Faults faults() {
    return world.faults();
  }

  /** Returns the store of a node's manager; empty if no manager is running there. */
  public Optional<StoreView> objects(String node) {
    return world.objects(node);
  }

  /**
   * Runs a docker command and advances time until it exits or is interrupted with Ctrl-C.
   *
   * @param args the arguments after {@code docker}
   * @param interruptNanos delay before the interrupt, in virtual nanoseconds
   * @return its exit code and output
   */
  public Printed docker(String node, List<String> args, long interruptNanos) {
    SwarmClient.Started command = client.start(node, args);
    long deadline = nowNanos() + interruptNanos;
    if (!await(command.result(), interruptNanos)) {
      runTo(Math.max(deadline, nowNanos()));
      command.interrupt().run();
    }
    return printed(command.result().join());
  }

  /**
   * Starts a docker command without advancing time.
   *
   * @param line the command without the word {@code docker}
   * @param timeoutNanos virtual time after which it is interrupted with Ctrl-C
   * @return a future for its exit code and output
   */
  @Override
  public CompletableFuture<Printed> type(String node, String line, long timeoutNanos) {
    SwarmClient.Started command = client.start(node, DockerCommandLine.parse(line));
    world
        .queue()
        .after(
            timeoutNanos,
            () -> {
              if (!command.result().isDone()) {
                command.interrupt().run();
              }
            });
    return command.result().thenApply(WorldStage::printed);
  }

  private static Printed printed(CommandClient.Result result) {
    return new Printed(result.exitCode(), result.stdout(), result.stderr());
  }

  /** Returns what steps act on, with a client for their commands. */
  StepContext stepContext(CommandClient commands) {
    return StepContext.of(world, observers, explanations(), commands);
  }

  /** Returns the underlying world. */
  SimWorld world() {
    return world;
  }

  /** Returns the world's observers. */
  Observers observers() {
    return observers;
  }

  @Override
  public long nowNanos() {
    return world.nowNanos();
  }

  @Override
  public void runTo(long timeNanos) {
    while (world.queue().nextNanos() <= timeNanos) {
      step();
    }
    if (world.nowNanos() < timeNanos) {
      world.queue().advanceTo(timeNanos);
    }
  }

  private void step() {
    world.queue().step();
    world.throwFailure();
    breaches.report();
    for (int i = 0; i < eventListeners.size(); i++) {
      eventListeners.get(i).run();
    }
  }

  /**
   * Adds a callback that runs between events, when the facts are consistent. It must not change the
   * world.
   *
   * <p>Internal: not a supported API.
   */
  @Override
  public void afterEachEvent(Runnable listener) {
    eventListeners.add(listener);
  }

  /** Returns the handler for invariant violations. */
  @Override
  public BreachDesk breaches() {
    return breaches;
  }

  /** Returns a read-only view of the trace, machines, links and Raft members. */
  @Override
  public StageLook look() {
    return new StageLook(world, beganNanos);
  }

  /** Adds an observer for all future events. */
  @Override
  public void watchedBy(Observer observer) {
    observers.add(observer);
  }

  /** Adds an observer for future events of Raft members and transactions. */
  public void watchedBy(SwarmObserver observer) {
    observers.add(observer);
  }

  /** Returns the start time of this world, in virtual nanoseconds. */
  @Override
  public long beganNanos() {
    return beganNanos;
  }

  /** Advances time until a future completes; returns false on timeout. */
  private boolean await(CompletableFuture<?> done, long timeoutNanos) {
    long deadline = nowNanos() + timeoutNanos;
    while (!done.isDone() && world.queue().nextNanos() <= deadline) {
      step();
    }
    return done.isDone();
  }

  @Override
  public Printed docker(String node, String line, long timeoutNanos) {
    runFor(DOCKER_STARTS_NANOS);
    SwarmClient.Started command = client.start(node, DockerCommandLine.parse(line));
    if (!await(command.result(), timeoutNanos)) {
      command.interrupt().run();
      return new Printed(
          TIMED_OUT,
          "",
          "docker %s: timed out after %d s of virtual time%n"
              .formatted(line, TimeUnit.NANOSECONDS.toSeconds(timeoutNanos)));
    }
    return printed(command.result().join());
  }

  @Override
  public void crash(List<String> nodes) {
    world.faults().crash(nodes);
  }

  @Override
  public void restart(List<String> nodes) {
    world.faults().restart(nodes);
  }

  /** Returns a machine's Engine; empty while its daemon is down or paused. */
  @Override
  public Optional<Engine> engine(String node) {
    return world.engine(node);
  }

  /** Returns the TCP ports that services publish on a node. */
  public SortedSet<Integer> publishedPorts(String node) {
    return world.mesh().ports(node);
  }

  /** Returns the TCP ports that standalone containers publish on a node. */
  public SortedSet<Integer> standalonePorts(String node) {
    return world.mesh().standalonePorts(node);
  }

  /** Opens a connection to a published TCP port of a node, from outside the swarm. */
  public Answer request(String node, int port) {
    return world.mesh().request(node, PortConfig.Protocol.TCP, port);
  }

  /** Like {@link #request}, but returns the container that the connection reaches. */
  public Route route(String node, int port) {
    return world.mesh().route(node, PortConfig.Protocol.TCP, port);
  }

  /**
   * Returns whether so many bytes of a connection fit through the path behind a node.
   *
   * <p>Internal: not a supported API.
   */
  public boolean carries(String node, Route.Open route, int bytes) {
    return world.mesh().carries(node, route, bytes);
  }

  /**
   * Returns the explanations, with times relative to the start of this world.
   *
   * <p>Internal: not a supported API.
   */
  @Override
  public Explanations explanations() {
    return new Explanations(explainRecorder, beganNanos);
  }

  /**
   * Returns the explanations under their old name.
   *
   * @deprecated use {@link #explanations}
   */
  @Deprecated
  public dev.swarmsim.simulator.why.Accounts accounts() {
    return new dev.swarmsim.simulator.why.Accounts(
        new dev.swarmsim.simulator.why.Chronicle(explainRecorder), beganNanos);
  }

  /**
   * Runs a step immediately.
   *
   * @param step any step but a docker command, which goes to an Engine
   * @return the error, such as a target that matches no machine; empty if the step ran
   */
  public Optional<String> act(Step step) {
    return new StageSteps(stepContext(client)).now(step, () -> runTo(nowNanos()), injection -> {});
  }

  /**
   * Like {@link #act}, but it is also an error if a fault misses all its targets, such as a crash
   * of a machine that is off.
   */
  @Override
  public Optional<String> actStrictly(Step step) {
    return new StageSteps(stepContext(client)).strictly(step, () -> runTo(nowNanos()));
  }

  /**
   * Schedules steps relative to the start of this world. Overdue steps run immediately.
   *
   * @param steps a step whose target matches no node is reported in the log
   */
  @Override
  public void schedule(List<Step> steps) {
    new StageSteps(stepContext(client)).later(steps, beganNanos);
  }

  /** Returns a future that completes after a virtual delay. */
  @Override
  public CompletableFuture<Void> sleep(long nanos) {
    return world.sleep(nanos);
  }

  /**
   * Returns whether a machine's daemon is running. A paused daemon counts, although it does not
   * respond.
   */
  @Override
  public boolean runs(String node) {
    return world.runs(node);
  }

  /** Returns the names of all machines, in plan order. */
  @Override
  public List<String> names() {
    return world.names();
  }

  /**
   * Returns the time of the next event, in virtual nanoseconds; {@link Long#MAX_VALUE} if there is
   * none.
   */
  @Override
  public long nextNanos() {
    return world.queue().nextNanos();
  }

  @Override
  public Facts facts() {
    return facts;
  }

  @Override
  public List<NodeView> nodes() {
    return world.names().stream().map(name -> Views.node(world, name)).toList();
  }

  @Override
  public long recorded() {
    return world.trace().recorded();
  }

  @Override
  public String traceHash() {
    return world.trace().hash();
  }

  /** Like {@link #open(ScenarioSpec, long)}. */
  public static WorldStage open(Scenario scenario, long seed) {
    return open(scenario.toSpec(), seed);
  }

  /** Like {@link #open(ScenarioSpec, RunOptions)}. */
  public static WorldStage open(Scenario scenario, RunOptions options) {
    return open(scenario.toSpec(), options);
  }

  /** Like {@link #open(ScenarioSpec, RunOptions, long)}. */
  public static WorldStage open(Scenario scenario, RunOptions options, long beginsNanos) {
    return open(scenario.toSpec(), options, beginsNanos);
  }

  /** Like {@link #openUnformed(ScenarioSpec, List, RunOptions)}. */
  public static WorldStage openUnformed(
      Scenario scenario, List<NodePlan> nodes, RunOptions options) {
    return openUnformed(scenario.toSpec(), nodes, options);
  }
}
