package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Connectivity;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.net.SimNetwork;
import dev.swarmsim.simulator.net.Wires;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.time.EventQueue;
import dev.swarmsim.simulator.time.RandomStreams;
import dev.swarmsim.simulator.world.daemon.Daemon;
import dev.swarmsim.simulator.world.daemon.Daemons;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.DaemonListener;
import dev.swarmsim.simulator.world.node.Environment;
import dev.swarmsim.simulator.world.node.Gossip;
import dev.swarmsim.simulator.world.node.Machine;
import dev.swarmsim.simulator.world.node.MachineState;
import dev.swarmsim.simulator.world.node.Machines;
import dev.swarmsim.simulator.world.node.RaftGroups;
import dev.swarmsim.simulator.world.node.SavedNode;
import dev.swarmsim.simulator.world.node.TransactionCache;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Everything there is: machines, the network between them, one clock and one queue of events. What
 * happens in it is told to its {@link WorldEvents}.
 */
public class SimWorld implements Connectivity, Environment {
  private final EventQueue queue = new EventQueue();
  private final Machines machines = new Machines();
  private final TransactionCache transactions = new TransactionCache();
  private final RandomStreams streams;
  private final RaftGroups groups;
  private final Daemons daemons = new Daemons();
  private final Gossip gossip;
  private final Settings settings;
  private final SimNetwork network;
  private final Wires wires;
  private final boolean datagrams;
  private final MemberFactory members;
  private final List<LoopFactory> loops;
  private final WorldEvents events;
  private final Faults faults;
  private final Mesh mesh;
  private final List<String> names;
  private Throwable failure;

  @SuppressWarnings("this-escape") // Its parts only keep the reference.
  SimWorld(WorldPlan plan, Checks checks) {
    this.streams = new RandomStreams(plan.seed());
    this.groups = new RaftGroups(streams.stream("member-ids"));
    this.settings = plan.settings();
    this.members = plan.members();
    this.loops = plan.loops();
    this.network = new SimNetwork(queue, streams);
    network.usualDelay(plan.delay()::draw);
    this.datagrams = plan.datagrams().isPresent();
    this.wires = plan.wires(network);
    this.events = new WorldEvents(this, checks);
    this.names = plan.nodes().stream().map(NodePlan::name).toList();
    this.faults = new Faults(this);
    this.gossip = new Gossip(machines, network, this);
    this.mesh = new Mesh(machines, gossip);
    for (NodePlan node : plan.nodes()) {
      machines.add(plan.machine(node, queue, streams));
      long drift = plan.clocks().drift(streams.stream("clock", node.name()));
      network.clock(node.name()).drift(drift);
    }
    network.onDelivery((timeNanos, from, to, bytes) -> events.delivered(timeNanos, from, to));
  }

  /**
   * Makes a world; its machines are off.
   *
   * @param checks told what happens, as it happens
   */
  public static SimWorld create(WorldPlan plan, Checks checks) {
    return new SimWorld(plan, checks);
  }

  /** Has somebody told what happens from now on, instead of who was told before. */
  public void observedBy(WorldObserver observer) {
    events.observedBy(observer);
  }

  /** Switches every machine on. */
  public void boot() {
    for (String name : names) {
      boot(machine(name), 0);
    }
    gossip.look();
    events.observer().machinesChanged();
  }

  /**
   * Switches a machine on, or starts its Engine if only that is missing.
   *
   * @param lostContainers with what exit code containers are found that ended meanwhile
   */
  void boot(Machine machine, int lostContainers) {
    daemons.start(this, machine, lostContainers);
  }

  @Override
  public EventQueue queue() {
    return queue;
  }

  @Override
  public RandomStreams streams() {
    return streams;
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
  public Wires wires() {
    return wires;
  }

  @Override
  public SimNetwork network() {
    return network;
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
  public RaftGroups groups() {
    return groups;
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
  public void daemonFailed(Machine machine, String reason) {
    faults.power().engineFails(machine, reason);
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

  /** Told what happens, by the parts it happens in. */
  WorldEvents events() {
    return events;
  }

  @Override
  public void changed() {
    gossip.look();
    events.changed(this);
  }

  @Override
  public void fail(Throwable thrown) {
    if (failure == null) {
      failure = thrown;
    }
  }

  /** Throws what failed, if anything did. */
  public void throwFailure() {
    if (failure != null) {
      throw new IllegalStateException("the simulation itself failed", failure);
    }
  }

  // ---- For those who look at it or act on it

  /** The rolling hash of everything that has happened. */
  public Trace trace() {
    return events.trace();
  }

  /** The names of all machines, in the order of the plan. */
  public List<String> names() {
    return names;
  }

  /** How many flushes of messages its network has delivered. */
  public long delivered() {
    return network.counters().delivered();
  }

  /** How a machine stands. */
  public MachineState state(String name) {
    return machine(name).state();
  }

  /** Whether a machine holds itself for a manager, also while it is off. */
  public boolean isManager(String name) {
    return machine(name).saved().filter(SavedNode::manager).isPresent();
  }

  /** The Raft member on a machine, to be looked at; empty if none runs there. */
  public Optional<RaftNode> member(String name) {
    Machine machine = machine(name);
    return daemons
        .on(machine)
        .filter(daemon -> machine.up())
        .flatMap(Daemon::manager)
        .map(Manager::raft);
  }

  /** The names of the tasks whose containers run on a machine, {@code web.1}, sorted. */
  public List<String> runningTasks(String name) {
    Machine machine = machine(name);
    return machine.containers().tasks().all().stream()
        .filter(one -> machine.powered() && one.state() == Container.State.RUNNING)
        // web.1.TASKID without the task's id
        .map(container -> container.name().substring(0, container.name().lastIndexOf('.')))
        .sorted()
        .toList();
  }

  /** Whether Raft's messages travel as datagrams. */
  public boolean carriesDatagrams() {
    return datagrams;
  }

  /** What can be done to it. */
  public Faults faults() {
    return faults;
  }

  /** Its networks, as those see them who use them. */
  public Mesh mesh() {
    return mesh;
  }

  /** Which machines a scenario's targets mean now. */
  public ClusterFacts targets() {
    return new WorldTargets(this);
  }

  /** The swarm's objects as that machine's manager has them; empty if none runs there. */
  public Optional<StoreView> objects(String name) {
    return daemon(name).flatMap(Daemon::manager).map(Manager::store);
  }

  /** The Engine on a machine; empty while it does not run or is paused. */
  public Optional<Engine> engine(String name) {
    return daemon(name).filter(daemon -> !daemon.process().paused()).map(Daemon::engine);
  }

  /** Whether an Engine runs on a machine; a paused one does, but answers nothing. */
  public boolean runs(String name) {
    return daemon(name).isPresent();
  }

  /** The machine of that name. */
  Machine machine(String name) {
    return machines.named(name);
  }

  /** The manager that leads in the highest term, whether or not it still hears a quorum. */
  public Optional<String> leader() {
    return daemons.leader();
  }

  @Override
  public long nowNanos() {
    return queue.nowNanos();
  }

  @Override
  public CompletableFuture<Void> sleep(long delayNanos) {
    var slept = new CompletableFuture<Void>();
    queue.after(delayNanos, () -> slept.complete(null));
    return slept;
  }

  @Override
  public List<String> liveManagers() {
    return daemons.liveManagers();
  }

  @Override
  public long clockSteadySinceNanos(String node) {
    return network.clock(node).steadySinceNanos();
  }

  @Override
  public boolean reaches(String from, String to) {
    return !network.blocked(from, to);
  }

  static String hostOf(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }
}
