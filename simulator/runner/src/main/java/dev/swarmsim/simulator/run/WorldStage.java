package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.orchestrator.OrchestratorLoops;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.run.Stage.Printed;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.why.Accounts;
import dev.swarmsim.simulator.why.Chronicle;
import dev.swarmsim.simulator.world.Answer;
import dev.swarmsim.simulator.world.Faults;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.World;
import dev.swarmsim.simulator.world.WorldFacts;
import dev.swarmsim.simulator.world.WorldPlan;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A stage over a world of its own, on which all checks run: a breach throws, or is told to whom
 * {@link BreachDesk#listen} names.
 */
public final class WorldStage implements Stage {
  private static final int TIMED_OUT = 124;
  private static final long FORMATION_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** How long a docker process takes to start, so that no two commands are at one moment. */
  private static final long DOCKER_STARTS_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final SimWorld world;
  private final Observers observers;
  private final Workspace files;
  private final DockerTyping typing;
  private final Facts facts;
  private final BreachDesk breaches;
  private final Chronicle chronicle;
  private long beganNanos;

  /** A stage whose machines are off, under every check. */
  private static WorldStage dark(
      Scenario scenario, List<NodePlan> nodes, RunOptions options, Consumer<StoryLine> story) {
    var breaches = new BreachDesk();
    var checks = new Checks(Checks.names(), breaches::add);
    return new WorldStage(scenario, nodes, options, story, true, checks, breaches);
  }

  /**
   * A stage whose machines are off.
   *
   * @param explains whether it keeps a chronicle
   * @param checks run on it
   * @param breaches where what they find broken may go
   */
  @SuppressWarnings("deprecation") // ScenarioRunner.world() returns the deprecated subtype.
  WorldStage(
      Scenario scenario,
      List<NodePlan> nodes,
      RunOptions options,
      Consumer<StoryLine> story,
      boolean explains,
      Checks checks,
      BreachDesk breaches) {
    this.breaches = breaches;
    this.chronicle = options.chronicle().orElseGet(Chronicle::new);
    World created =
        World.create(
            WorldPlan.of(
                scenario,
                options.seed().orElse(scenario.seed()),
                nodes,
                options.wire().orElse(scenario.network().wire()),
                new ScenarioWorkload(scenario.containers()),
                options.members(),
                options.loops().orElseGet(() -> loops(explains))),
            checks,
            story);
    this.world = created;
    this.observers = created.observers();
    options.trace().ifPresent(world.trace()::listen);
    if (explains) {
      observers.add(chronicle);
    }
    options.observers().forEach(observers::add);
    this.facts = new WorldFacts(world);
    this.files = scenario.files()::read;
    this.typing = new DockerTyping(world, files);
  }

  /** All loops there are; who keeps a chronicle is shown why tasks are placed where they are. */
  private List<LoopFactory> loops(boolean explains) {
    return explains ? OrchestratorLoops.all(chronicle::placed) : OrchestratorLoops.all();
  }

  /**
   * Opens a stage on a scenario's cluster; its steps and expectations are left aside. The swarm has
   * been formed when this returns.
   */
  public static WorldStage open(Scenario scenario, long seed, Consumer<StoryLine> story) {
    return open(scenario, RunOptions.DEFAULT.withSeed(seed), story);
  }

  /** Opens a stage with other options; {@link RaftNode}s may be of another make. */
  public static WorldStage open(Scenario scenario, RunOptions options, Consumer<StoryLine> story) {
    return open(scenario, options, 0, story);
  }

  /**
   * Opens a stage whose world begins at a later virtual time, so that its dates are later ones. A
   * cluster without managers is left unformed.
   *
   * @param beginsNanos when it begins, in virtual nanoseconds
   */
  public static WorldStage open(
      Scenario scenario, RunOptions options, long beginsNanos, Consumer<StoryLine> story) {
    var stage = dark(scenario, scenario.cluster().nodes(), options, story);
    stage.world.queue().advanceTo(beginsNanos);
    stage.beganNanos = beginsNanos;
    stage.world.boot();
    if (scenario.cluster().managers().count() == 0) {
      return stage;
    }
    var formation = new Formation(stage.world, scenario.settings(), scenario.cluster().nodes());
    CompletableFuture<Void> formed = formation.form().thenCompose(done -> formation.ready());
    if (!stage.await(formed, FORMATION_NANOS)) {
      throw new IllegalStateException("the swarm was not formed within 60 s of virtual time");
    }
    formed.join();
    return stage;
  }

  /**
   * Opens a stage on machines that are in no swarm yet.
   *
   * @param scenario whose settings hold; its cluster, steps and expectations are left aside
   */
  public static WorldStage openUnformed(
      Scenario scenario, List<NodePlan> nodes, RunOptions options, Consumer<StoryLine> story) {
    var stage = dark(scenario, nodes, options, story);
    stage.world.boot();
    return stage;
  }

  /** What can be done to the world. */
  public Faults faults() {
    return world.faults();
  }

  /** The swarm's objects as that node's manager has them; empty if none runs there. */
  public Optional<StoreView> objects(String node) {
    return world.objects(node);
  }

  /**
   * Types a docker command and lets time pass until it ends, or until somebody presses Ctrl-C.
   *
   * @param args the words after {@code docker}
   * @param interruptNanos how long after its start it is interrupted, in virtual nanoseconds
   * @return what it printed by its end
   */
  public Printed docker(String node, List<String> args, long interruptNanos) {
    DockerTyping.Typed typed = typing.start(node, args);
    long deadline = nowNanos() + interruptNanos;
    if (!await(typed.printed(), interruptNanos)) {
      runTo(Math.max(deadline, nowNanos()));
      typed.interrupt().run();
    }
    return typed.printed().join();
  }

  /**
   * Types a docker command; time passes elsewhere.
   *
   * @param line the command without the word {@code docker}
   * @param patienceNanos after how much virtual time somebody presses Ctrl-C
   * @return what it printed, once it has ended
   */
  public CompletableFuture<Printed> type(String node, String line, long patienceNanos) {
    return typing.patiently(node, line, patienceNanos);
  }

  /** The world underneath. */
  SimWorld world() {
    return world;
  }

  /** Those who look at it. */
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
    breaches.tell();
  }

  /** Where broken checks go: it says whether they throw. */
  public BreachDesk breaches() {
    return breaches;
  }

  /** What there is to see beside nodes and objects. */
  public StageLook look() {
    return new StageLook(world, beganNanos);
  }

  /** Has somebody look at everything that happens from now on. */
  public void watchedBy(Observer observer) {
    observers.add(observer);
  }

  /** Has somebody look at members and transactions from now on. */
  public void watchedBy(SwarmObserver observer) {
    observers.add(observer);
  }

  /** When this world began, in virtual nanoseconds. */
  public long beganNanos() {
    return beganNanos;
  }

  /** Lets time pass until something is done; false if it was not in time. */
  private boolean await(CompletableFuture<?> done, long patienceNanos) {
    long deadline = nowNanos() + patienceNanos;
    while (!done.isDone() && world.queue().nextNanos() <= deadline) {
      step();
    }
    return done.isDone();
  }

  @Override
  public Printed docker(String node, String line, long patienceNanos) {
    runFor(DOCKER_STARTS_NANOS);
    DockerTyping.Typed typed = typing.start(node, DockerCommandLine.parse(line));
    if (!await(typed.printed(), patienceNanos)) {
      typed.interrupt().run();
      return new Printed(
          TIMED_OUT,
          "",
          "docker %s: no end after %d s of virtual time%n"
              .formatted(line, TimeUnit.NANOSECONDS.toSeconds(patienceNanos)));
    }
    return typed.printed().join();
  }

  @Override
  public void crash(List<String> nodes) {
    world.faults().crash(nodes);
  }

  @Override
  public void restart(List<String> nodes) {
    world.faults().restart(nodes);
  }

  /** The Engine on a machine; empty while it does not run or is paused. */
  public Optional<Engine> engine(String node) {
    return world.engine(node);
  }

  /** The TCP ports at which a node answers for services. */
  public SortedSet<Integer> publishedPorts(String node) {
    return world.mesh().ports(node);
  }

  /** Opens a connection to a published TCP port of a node, from outside the swarm. */
  public Answer request(String node, int port) {
    return world.mesh().request(node, PortConfig.Protocol.TCP, port);
  }

  /** What has happened and why, told with times since this world began. */
  public Accounts accounts() {
    return new Accounts(chronicle, beganNanos);
  }

  /**
   * Takes a step now.
   *
   * @param step not a docker command: that goes to an Engine
   * @return what is wrong with it, e.g. that no machine is meant; empty if it was taken
   */
  public Optional<String> act(Step step) {
    return new StageSteps(world, observers, accounts(), files).now(step, () -> runTo(nowNanos()));
  }

  /**
   * Lets steps come at their times, counted from when this world began; what is past comes now.
   *
   * @param steps a scenario's; one that meets nobody is told in the story
   */
  public void schedule(List<Step> steps) {
    new StageSteps(world, observers, accounts(), files).later(steps, beganNanos);
  }

  /** Completes when so much virtual time has passed. */
  public CompletableFuture<Void> sleep(long nanos) {
    return world.sleep(nanos);
  }

  /** Whether an Engine runs on a machine; a paused one does, but answers nothing. */
  public boolean runs(String node) {
    return world.runs(node);
  }

  /** The names of all machines, in the order of the plan. */
  public List<String> names() {
    return world.names();
  }

  /** When the next event is due, in virtual nanoseconds; {@link Long#MAX_VALUE} for never. */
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
}
