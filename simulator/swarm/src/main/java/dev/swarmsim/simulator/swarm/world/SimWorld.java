package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Connectivity;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.machine.net.Wires;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.Writability;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.daemon.Daemons;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.ControlQuota;
import dev.swarmsim.simulator.swarm.world.node.DaemonListener;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.IssuedCertificates;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import dev.swarmsim.simulator.swarm.world.node.RaftGroups;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import dev.swarmsim.simulator.swarm.world.node.SnapshotCache;
import dev.swarmsim.simulator.swarm.world.node.TransactionCache;
import dev.swarmsim.simulator.swarm.world.traffic.MachineTraffic;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A Docker Swarm on simulated machines: the state that all daemons share, and queries about them.
 *
 * <p>Time, network and machines belong to its {@link Infrastructure}, which sees the swarm as a
 * {@link SwarmSoftware}. Events are published through {@link WorldEvents}.
 */
public final class SimWorld implements Connectivity, Environment {
  private final Infrastructure infrastructure;
  private final Injectors injectors;
  private final Machines machines = new Machines();
  private final TransactionCache transactions = new TransactionCache();
  private final SnapshotCache snapshots = new SnapshotCache();
  private final IssuedCertificates issuedCertificates = new IssuedCertificates();

  private final RaftGroups groups;
  private final Daemons daemons = new Daemons();
  private final Gossip gossip;
  private final Settings settings;

  private final RaftMembers members;
  private final List<LoopFactory> loops;
  private final WorldEvents events;
  private final Mesh mesh;
  private final SiteInjector site;
  private final Backups backups;
  private final Supplier<Optional<FactReason>> writeObstacle;
  private final Supplier<Quorum> shownGroup;

  private ControlQuota quota = ControlQuota.NONE;
  private TieBreak tieBreak = TieBreak.BY_ID;

  private Optional<SwarmFile> imported = Optional.empty();

  /**
   * Creates a world with all machines powered off.
   *
   * @param checks receives every event as it happens
   */
  public SimWorld(WorldPlan plan, Checks checks) {
    this.infrastructure = new Infrastructure(plan.infrastructure());
    this.injectors = new Injectors(infrastructure);
    this.writeObstacle = Writability.watch(new SwarmWritePath(this));
    this.shownGroup =
        infrastructure
            .changes()
            .keep(EnumSet.of(WorldPart.MACHINES), () -> new SwarmWritePath(this).groups().shown());
    this.groups = new RaftGroups(streams().stream("member-ids"));
    this.settings = plan.settings();
    this.members = plan.members();
    this.loops = plan.loops();
    this.backups = new Backups(infrastructure, machines, groups);
    this.events = new WorldEvents(infrastructure, checks, backups::committed);
    this.gossip = new Gossip(machines, network(), this);
    this.mesh = new Mesh(machines, gossip);
    this.site = new SiteInjector(infrastructure, machines, gossip.underlay());
    for (String name : names()) {
      Machine machine = plan.machine(infrastructure.machine(name), queue(), streams());
      machines.add(machine);
      var traffic = new MachineTraffic(this, mesh.router(), machine);
      machine.containers().platform().connectTo(traffic);
      machine.containers().platform().servers().losePacketsIf(traffic::losesPackets);
    }
    network().onHandshake(daemons.tls()::handshake);
    infrastructure.listen(events);
    infrastructure.install(new SwarmSoftware(this));
  }

  /** Returns the machines, network and event queue on which the swarm runs. */
  public Infrastructure infrastructure() {
    return infrastructure;
  }

  /** Returns the injectors of faults. */
  public Injectors injectors() {
    return injectors;
  }

  /** Sets the limit on control requests. */
  public void limitRequests(ControlQuota limit) {
    quota = limit;
  }

  @Override
  public ControlQuota quota() {
    return quota;
  }

  /** Replaces the observer. */
  public void observedBy(WorldObserver observer) {
    events.observedBy(observer);
  }

  @Override
  public Optional<SwarmFile> imported() {
    return imported;
  }

  /**
   * Powers on the machines in the state that a swarm file describes. The plan must have its
   * machines.
   */
  public void boot(SwarmFile file) {
    imported = Optional.of(file);
    file.objects()
        .getClustersList()
        .forEach(
            cluster -> gossip.underlay().dataPathPort(cluster.getId(), cluster.getDataPathPort()));
    new ImportedStart(this, file).boot();
  }

  /**
   * Powers on the machines and starts to form a scenario's swarm. Without managers there is none.
   */
  public Bootstrap bootstrap(ScenarioSpec scenario) {
    Optional<SwarmFile> file = SwarmFile.of(scenario);
    if (file.isPresent()) {
      return new ImportedSwarm(this, file.get());
    }
    boot();
    return scenario.cluster().managers().count() == 0
        ? () -> CompletableFuture.completedFuture(null)
        : new InitialSwarm(this, scenario.settings(), scenario.cluster().nodes());
  }

  /** Returns the docker command of a user with these files. */
  public EngineClient client(Workspace files) {
    return new EngineClient(this::engine, engine -> new DockerCli(engine, this, files, tieBreak()));
  }

  /** Powers on all machines. */
  public void boot() {
    infrastructure.boot();
    gossip.refresh();
    events.observer().machinesChanged();
  }

  @Override
  public EventQueue queue() {
    return infrastructure.queue();
  }

  @Override
  public RandomStreams streams() {
    return infrastructure.streams();
  }

  @Override
  public Settings settings() {
    return settings;
  }

  @Override
  public List<LoopFactory> loops() {
    return loops;
  }

  @Override
  public TieBreak tieBreak() {
    return tieBreak;
  }

  /**
   * Continues with other random draws, and with another order where Docker's is random.
   *
   * @param number selects the continuation; 0 for that of the seed
   */
  public void shuffle(int number) {
    streams().reroll(number);
    tieBreak = new TieBreak(streams().seed(), number);
  }

  @Override
  public Wires wires() {
    return infrastructure.wires();
  }

  @Override
  public SimNetwork network() {
    return infrastructure.network();
  }

  @Override
  public Machines machines() {
    return machines;
  }

  @Override
  public Gossip gossip() {
    return gossip;
  }

  @Override
  public TransactionCache transactions() {
    return transactions;
  }

  @Override
  public SnapshotCache snapshots() {
    return snapshots;
  }

  @Override
  public RaftGroups groups() {
    return groups;
  }

  @Override
  public IssuedCertificates issuedCertificates() {
    return issuedCertificates;
  }

  @Override
  public RaftNode newMember(
      MemberId id, DurableState state, RandomGenerator random, long nowNanos) {
    return members.make(id, settings.raft(), state, random, nowNanos);
  }

  @Override
  public DaemonListener listener() {
    return events;
  }

  @Override
  public void swarmFailed(Machine machine, String reason) {
    log().forget(machine.hostname());
    infrastructure.log("the swarm component on %s stops: %s".formatted(machine.hostname(), reason));
    changed();
  }

  @Override
  public void swarmRestarts(Machine machine) {
    infrastructure.log("the swarm component on " + machine.hostname() + " starts");
  }

  /** Returns whether the daemon on a machine runs, but its manager and agent have failed. */
  boolean hasFailed(String name) {
    return daemon(name).flatMap(daemon -> daemon.membership().error()).isPresent();
  }

  /** Returns whether addresses, certificates, locks and groups let these managers connect. */
  public boolean canConnect(List<String> group) {
    // A manager without a Raft member has the group "".
    List<String> raftGroups =
        group.stream()
            .flatMap(one -> machine(one).saved().filter(SavedNode::manager).stream())
            .map(SavedNode::group)
            .distinct()
            .toList();
    if (raftGroups.size() > 1 || raftGroups.contains("")) {
      return false;
    }
    return group.stream()
        .allMatch(one ->
            !machine(one).hasMoved()
                && daemon(one).filter(running -> running.membership().isLocked()).isEmpty()
                && group.stream().allMatch(other -> daemons.tls().trust(one, other)));
  }

  @Override
  public long certificateRejectedNanos() {
    return daemons.tls().lastRejectionNanos();
  }

  @Override
  public long certificateRejectedNanos(String from, String to) {
    return daemons.tls().lastRejectionNanos(from, to);
  }

  SiteInjector site() {
    return site;
  }

  Backups backups() {
    return backups;
  }

  Daemons daemons() {
    return daemons;
  }

  /** Returns the daemon on a machine, also while it is paused. */
  Optional<Daemon> daemon(String name) {
    return daemons.on(machine(name));
  }

  RunLogWriter log() {
    return events.log();
  }

  /** Returns the publisher of this world's events. */
  WorldEvents events() {
    return events;
  }

  @Override
  public void changed() {
    site.refresh();
    gossip.refresh();
    infrastructure.changes().report(WorldPart.MACHINES);
    events.changed(this);
  }

  @Override
  public void fail(Throwable thrown) {
    infrastructure.fail(thrown);
  }

  /** Throws the first internal error of the simulator, if there was one. */
  public void throwFailure() {
    infrastructure.throwFailure();
  }

  // ---- Queries and controls

  /** Returns the names of all machines, in the order of the plan. */
  public List<String> names() {
    return infrastructure.names();
  }

  /** Returns the number of message batches that the network has delivered. */
  public long delivered() {
    return network().counters().delivered();
  }

  /** Returns whether a machine's saved role is manager, even while it is off. */
  public boolean isManager(String name) {
    return machine(name).saved().filter(SavedNode::manager).isPresent();
  }

  /** Returns the Raft member on a machine, for reading only; empty if none runs there. */
  public Optional<RaftNode> member(String name) {
    Machine machine = machine(name);
    return daemons
        .on(machine)
        .filter(_ -> machine.up())
        .flatMap(Daemon::manager)
        .map(Manager::raft);
  }

  /** Returns the sorted names, such as {@code web.1}, of the tasks running on a machine. */
  public List<String> runningTasks(String name) {
    Machine machine = machine(name);
    return machine.containers().tasks().all().stream()
        .filter(one -> machine.powered() && one.state() == Container.State.RUNNING)
        // web.1.TASKID without the task's id
        .map(container -> container.name().substring(0, container.name().lastIndexOf('.')))
        .sorted()
        .toList();
  }

  /** Returns the routing mesh and DNS. */
  public Mesh mesh() {
    return mesh;
  }

  /** Returns the view that resolves a scenario's targets to machines. */
  public ClusterFacts targets() {
    return new WorldTargets(this);
  }

  /** Returns the store of the manager on a machine; empty if none runs there. */
  public Optional<StoreView> objects(String name) {
    return daemon(name).flatMap(Daemon::manager).map(Manager::store);
  }

  /** Returns the Engine on a machine; empty while the daemon is down or paused. */
  public Optional<Engine> engine(String name) {
    return daemon(name).filter(daemon -> !daemon.process().paused()).map(Daemon::engine);
  }

  /** Returns whether a machine has a daemon process, even a paused one. */
  public boolean runs(String name) {
    return daemon(name).isPresent();
  }

  /** Returns the machine with this name. */
  Machine machine(String name) {
    return machines.named(name);
  }

  /**
   * Returns the leader of the highest term, whether or not it still reaches a quorum. Terms of
   * different groups cannot be compared, so the group that the log shows comes first.
   */
  public Optional<String> leader() {
    return shownOfSeveral().leader().map(QuorumMember::name).or(daemons::leader);
  }

  /** Returns the group that the log shows; {@link Quorum#NONE} while there has been only one. */
  Quorum shownOfSeveral() {
    return groups.areSeveral() ? shownGroup.get() : Quorum.NONE;
  }

  /** Returns what stops a client's write; empty if nothing does. */
  public Optional<FactReason> writeObstacle() {
    return writeObstacle.get();
  }

  @Override
  public long nowNanos() {
    return queue().nowNanos();
  }

  @Override
  public CompletableFuture<Void> sleep(long delayNanos) {
    return infrastructure.sleep(delayNanos);
  }

  @Override
  public List<String> liveManagers() {
    return daemons.liveManagers();
  }

  @Override
  public boolean reaches(String from, String to) {
    return !network().blocked(from, to) && (from.equals(to) || !machine(to).hasMoved());
  }
}
