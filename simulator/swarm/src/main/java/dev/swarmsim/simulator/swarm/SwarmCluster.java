package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.orchestrator.OrchestratorLoops;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.CustomChecks;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.ListeningPort;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.container.host.RunningTasks;
import dev.swarmsim.simulator.container.host.ScenarioBehaviours;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.client.ScenarioWorkspace;
import dev.swarmsim.simulator.run.cluster.ClusterAudit;
import dev.swarmsim.simulator.run.cluster.ClusterContainers;
import dev.swarmsim.simulator.run.cluster.ClusterOption;
import dev.swarmsim.simulator.run.cluster.ClusterSetup;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.ListableObjects;
import dev.swarmsim.simulator.run.cluster.LivenessGoal;
import dev.swarmsim.simulator.run.cluster.MachineAccess;
import dev.swarmsim.simulator.run.cluster.PublishedPort;
import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.SimulatedClients;
import dev.swarmsim.simulator.run.cluster.StoredState;
import dev.swarmsim.simulator.run.cluster.WorkloadEvent;
import dev.swarmsim.simulator.run.cluster.WorkloadSetup;
import dev.swarmsim.simulator.run.cluster.WorkloadStatus;
import dev.swarmsim.simulator.run.diagram.DiagramCanvas;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.run.explain.QuorumRepair;
import dev.swarmsim.simulator.run.metrics.Exposition;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.swarm.clients.Clients;
import dev.swarmsim.simulator.swarm.clients.SwarmClients;
import dev.swarmsim.simulator.swarm.diagram.SwarmDrawing;
import dev.swarmsim.simulator.swarm.explain.SwarmDiagnosis;
import dev.swarmsim.simulator.swarm.explain.SwarmReasons;
import dev.swarmsim.simulator.swarm.repair.SwarmRepair;
import dev.swarmsim.simulator.swarm.world.Obstacles;
import dev.swarmsim.simulator.swarm.world.QuietTime;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.SwarmView;
import dev.swarmsim.simulator.swarm.world.Troubles;
import dev.swarmsim.simulator.swarm.world.WorldFacts;
import dev.swarmsim.simulator.swarm.world.WorldPlan;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** A swarm on simulated machines. Code that belongs to Swarm gets it with {@link #of}. */
public final class SwarmCluster implements SimCluster {
  private final ClusterSetup setup;
  private final Checks checks;
  private final SimWorld world;
  private final SwarmView view;
  private final WorldFacts facts;
  private final WorldRelay events;
  private final SwarmReasons reasons = new SwarmReasons();
  private Optional<ListableObjects> history = Optional.empty();

  SwarmCluster(ClusterSetup setup) {
    this.setup = setup;
    this.checks = createChecks();
    this.world = new SimWorld(plan(), checks);
    this.view = new SwarmView(world);
    this.facts = new WorldFacts(world);
    this.events = new WorldRelay(setup.events());
    world.observedBy(events);
    if (setup.explains()) {
      reasons.explainSilenceWith(new Obstacles(world)::between);
      reasons.explainMachinesWith(new Troubles(world));
      events.add(reasons);
    }
  }

  /**
   * Returns a cluster as the swarm that it is.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static SwarmCluster of(SimCluster cluster) {
    cluster.orchestrator().require(Capability.SWARM_API, "this");
    return (SwarmCluster) cluster;
  }

  private Checks createChecks() {
    List<Checks.Kind> custom =
        CustomChecks.installedAnd(
            setup
                .options()
                .clusterOptions(ClusterOption.AddedCheck.class)
                .map(added -> CustomChecks.kind(added.factory())));
    var names = new LinkedHashSet<>(setup.checks().isEmpty() ? Checks.names() : setup.checks());
    custom.forEach(kind -> names.add(kind.name()));
    return new Checks(
        names,
        custom,
        violation ->
            infrastructure()
                .checkFailed(
                    new CheckFailure(violation.check(), violation.timeNanos(), violation.text())));
  }

  private WorldPlan plan() {
    ScenarioSpec scenario = setup.scenario();
    List<LoopFactory> loops =
        setup
            .options()
            .clusterOptions(LeaderLoops.class)
            .findFirst()
            .map(LeaderLoops::factories)
            .orElseGet(() ->
                setup.explains()
                    ? OrchestratorLoops.all(reasons::placed)
                    : OrchestratorLoops.all());
    return WorldPlan.of(
        scenario,
        setup.seed(),
        setup.machines(),
        setup.wire(),
        new ScenarioWorkload(new ScenarioBehaviours(scenario.containers()), SwarmFile.of(scenario)),
        setup.options().members(),
        loops);
  }

  /** Returns the state that all its daemons share. */
  public SimWorld world() {
    return world;
  }

  /** Adds an observer of future Raft steps, transactions and control requests. */
  public void watchedBy(SwarmObserver observer) {
    events.add(observer);
  }

  /** Returns the leader's store, or else that of any manager. */
  public Optional<StoreView> store() {
    return facts
        .leader()
        .flatMap(world::objects)
        .or(() -> world.names().stream().flatMap(node -> world.objects(node).stream()).findFirst());
  }

  @Override
  public ClusterSetup setup() {
    return setup;
  }

  @Override
  public ClusterView view() {
    return view;
  }

  @Override
  public Bootstrap bootstrap() {
    return world.bootstrap(setup.scenario());
  }

  @Override
  public Facts facts() {
    return facts;
  }

  @Override
  public Optional<FactReason> writeObstacle() {
    return world.writeObstacle();
  }

  @Override
  public Diagnosis diagnosis() {
    return new SwarmDiagnosis(world, () -> facts.store().map(StoreView.class::cast));
  }

  @Override
  public List<String> checks() {
    return checks.enabled();
  }

  @Override
  public CommandClient client(ScenarioFiles files, BiConsumer<String, String> onRead) {
    return world.client(new ScenarioWorkspace(files, onRead));
  }

  @Override
  public Optional<MachineAccess> access(String node) {
    Machine machine = world.machines().named(node);
    MachinePlatform platform = machine.containers().platform();
    return Optional.of(
        new MachineAccess(
            platform.files(),
            platform.network().outside(),
            Optional.of(new SwarmDirectory(world, machine)),
            Optional.empty()));
  }

  @Override
  public Optional<ContainerRuntime> containers(String node) {
    return Optional.of(world.machines().named(node).containers());
  }

  /** The ports of the routing mesh are those of the tasks that the node knows. */
  @Override
  public List<ListeningPort> listeners(String node) {
    Optional<EngineInfo> info =
        world.engine(node).map(Engine::info).filter(known -> known.state().equals("active"));
    var ports = new TreeSet<Integer>();
    if (info.isPresent()) {
      ports.addAll(info.get().manager() ? List.of(2377, 7946) : List.of(7946));
      world.gossip().known(world.machines().named(node)).stream()
          .flatMap(backend -> backend.task().getEndpoint().getPortsList().stream())
          .filter(port ->
              port.getPublishMode() == PortConfig.PublishMode.INGRESS
                  && port.getProtocol() == PortConfig.Protocol.TCP)
          .forEach(port -> ports.add(port.getPublishedPort()));
    }
    return ports.stream().map(port -> new ListeningPort("*", port, "dockerd")).toList();
  }

  @Override
  public boolean acceptsCommands(String node) {
    return world.engine(node).isPresent();
  }

  @Override
  public ClusterAudit audit() {
    return new SwarmAudit(world, facts);
  }

  @Override
  public LivenessGoal livenessGoal() {
    return new SwarmConvergence(world);
  }

  @Override
  public void shuffle(int number) {
    world.shuffle(number);
  }

  @Override
  public SwarmReasons reasons() {
    return reasons;
  }

  @Override
  public QuorumRepair repair() {
    boolean mayAutolock =
        SwarmFile.of(setup.scenario())
            .filter(file -> ImportGap.mayHideAutolock(file.capture()))
            .isPresent();
    return new SwarmRepair(world, facts, mayAutolock);
  }

  @Override
  public ObjectDrawing drawOn(DiagramCanvas canvas) {
    var drawing = new SwarmDrawing(canvas, world, reasons);
    watchedBy(drawing);
    world.machines().running().listen((_, _) -> canvas.containersChanged());
    return drawing;
  }

  @Override
  public List<String> assumptions() {
    var found = new ArrayList<String>();
    for (ContainerLifecycle one : new Troubles(world).containersOf(_ -> true)) {
      String service = one.task().getServiceAnnotations().getName() + ": ";
      if (one.task().hasJobIteration()) {
        one.describeAssumption().ifPresent(text -> found.add(service + text));
      }
      one.healthAssumption()
          .ifPresent(needed ->
              found.add(service + "its health check passes; swarmsim cannot run " + needed));
    }
    return found;
  }

  @Override
  public void countMarks(Consumer<String> marks) {
    watchedBy(new SwarmMarks(marks));
  }

  @Override
  public void trackEvents(Consumer<WorkloadEvent> listener) {
    watchedBy(new ServiceEventRelay(listener));
  }

  @Override
  public SortedMap<String, ReplicaCount> replicaCounts() {
    return facts.replicaCounts();
  }

  @Override
  public List<PublishedPort> publishedPorts() {
    return facts.publishedPorts();
  }

  @Override
  public Optional<WorkloadSetup> setupOf(String workload) {
    return facts.setupOf(workload);
  }

  @Override
  public Predicate<String> trackWorkloads() {
    var names = new ServiceNames(setup.scenario().cluster());
    watchedBy(names);
    setup.events().add(names);
    return names::existed;
  }

  @Override
  public Optional<WorkloadStatus> trackStatus(Runnable beforeChange) {
    var status = new ServiceStatus();
    watchedBy(
        new SwarmObserver() {
          @Override
          public void committed(StoreCommit commit) {
            beforeChange.run();
            status.committed(commit);
          }
        });
    RunningTasks running = world.machines().running();
    running.listen((service, by) -> {
      beforeChange.run();
      status.containersChanged(service, by, running.healthy(service));
    });
    return Optional.of(status);
  }

  @Override
  public void trackObjects() {
    if (history.isEmpty()) {
      var objects = new SwarmListableObjects(this);
      watchedBy(objects);
      history = Optional.of(objects);
    }
  }

  @Override
  public Optional<ListableObjects> listableObjects() {
    return history;
  }

  @Override
  public Optional<StoredState> stored(String node) {
    return world.objects(node).map(store -> new ServiceStates(store).state());
  }

  @Override
  public void writeMetrics(List<NodeView> nodes, Exposition out) {
    new SwarmMetrics(this, out).write(nodes);
  }

  @Override
  public ClusterContainers containers() {
    return new SwarmContainers(world);
  }

  @Override
  public SimulatedClients simulatedClients() {
    return new SwarmClients(
        new Clients(world, setup.scenario().workload(), setup.events()::clientEnded),
        this::watchedBy);
  }

  @Override
  public void skipUntil(long endNanos, LongConsumer done) {
    QuietTime.skipUntil(world, endNanos, done);
  }
}
