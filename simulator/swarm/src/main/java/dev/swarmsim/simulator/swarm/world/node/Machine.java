package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.scheduler.agent.AgentState;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * What Docker keeps on a {@link SimMachine}: containers, networks and the state of the swarm node.
 * All of it survives a restart of the daemon.
 */
public final class Machine {
  /** The default port for swarm traffic. */
  public static final int SWARM_PORT = 2377;

  /** The name of dockerd among the programs of a machine. */
  public static final String DAEMON = "Engine";

  private final SimMachine host;
  private final ContainerRuntime containers;

  private Optional<SavedNode> saved = Optional.empty();
  private Optional<Supplier<AgentState>> agentState = Optional.empty();
  private final LocalNetworks networks;

  private Runnable savedChanged = () -> {};

  private Optional<NodeDescription> description = Optional.empty();

  private CommitOnDisk commit = new CommitOnDisk();

  /** The address of each Raft member that ran here before the current one, by its id. */
  private final Map<Long, String> formerMembers = new HashMap<>();

  private int swarmsBegun;
  private final MachineAddress ip;
  private Optional<NodeCertificate> certificate = Optional.empty();
  private String rootDigest = "";
  private int port;
  private String address;

  public Machine(SimMachine host, ContainerRuntime containers, LocalNetworks networks) {
    this.host = host;
    this.containers = containers;
    this.networks = networks;
    this.ip = new MachineAddress(host.name(), host.plan().ip(), host::reportChange);
    listensOn(SWARM_PORT);
  }

  /** Returns the computer, with its power, disk and processes. */
  public SimMachine host() {
    return host;
  }

  public String hostname() {
    return host.name();
  }

  /** Returns the machine's configuration as the scenario defines it. */
  public NodePlan firstPlan() {
    return host.firstPlan();
  }

  /** Returns the current configuration, including any resize. */
  public NodePlan plan() {
    return host.plan();
  }

  /** Returns the host name, platform, version and plugins of an imported node. */
  public Optional<NodeDescription> description() {
    return description;
  }

  public void describedAs(NodeDescription imported) {
    description = Optional.of(imported);
  }

  /** Counts a new swarm created on this machine. */
  public void beginsSwarm() {
    swarmsBegun++;
  }

  /** Returns a random stream that differs for each swarm created on this machine. */
  public RandomGenerator random(RandomStreams streams, String purpose, String... names) {
    List<String> all = new ArrayList<>(List.of(hostname()));
    all.addAll(List.of(names));
    if (swarmsBegun > 1) {
      all.add("swarm " + swarmsBegun);
    }
    return streams.stream(purpose, all.toArray(String[]::new));
  }

  public MachineAddress ip() {
    return ip;
  }

  /** Returns whether this is a Raft member that no longer has the address its peers connect to. */
  public boolean hasMoved() {
    return !ip.has(ip.registered()) && saved.filter(node -> node.raftId() != 0).isPresent();
  }

  /** Returns whether a member that runs or ran here has an address that the machine has lost. */
  public boolean hasLostAddressOf(long raftId) {
    String former = formerMembers.get(raftId);
    return former == null ? hasMoved() : !ip.has(former);
  }

  /** Returns the node's certificate; empty outside a swarm. */
  public Optional<NodeCertificate> certificate() {
    return certificate;
  }

  public void certificate(NodeCertificate issued) {
    certificate = Optional.of(issued);
  }

  /** Returns the digest of the certificate's root; empty before the first dispatcher session. */
  public String rootDigest() {
    return rootDigest;
  }

  public void rootDigest(String digest) {
    rootDigest = digest;
  }

  /** Sets the swarm port, which survives a restart of the daemon. */
  public final void listensOn(int newPort) {
    port = newPort;
    // Interned, like the addresses of peers: they are compared for every message.
    address = (hostname() + ":" + newPort).intern();
  }

  public int port() {
    return port;
  }

  /** Returns the {@code host:port} at which other nodes reach the daemon. */
  public String address() {
    return address;
  }

  public SimDisk disk() {
    return host.disk();
  }

  public ContainerRuntime containers() {
    return containers;
  }

  public LocalNetworks networks() {
    return networks;
  }

  /** Returns the daemon's process; empty while none runs. */
  public Optional<SimProcess> daemon() {
    return host.process(DAEMON);
  }

  /** Returns the saved swarm state; empty outside a swarm. */
  public Optional<SavedNode> saved() {
    return saved;
  }

  public void saved(Optional<SavedNode> now) {
    if (!now.map(SavedNode::raftId).equals(saved.map(SavedNode::raftId))) {
      commit = new CommitOnDisk();
      saved
          .filter(old -> old.raftId() != 0)
          .ifPresent(old -> formerMembers.put(old.raftId(), ip.registered()));
      now.map(SavedNode::raftId).ifPresent(formerMembers::remove);
    }
    saved = now;
    savedChanged.run();
    host.reportChange();
    if (now.isEmpty()) {
      agentState = Optional.empty();
      certificate = Optional.empty();
      rootDigest = "";
      networks.leftSwarm();
    }
  }

  /** Returns the commit index that SwarmKit would find in the log of the machine's member. */
  public CommitOnDisk commit() {
    return commit;
  }

  /** Changes the saved state; does nothing outside a swarm. */
  public void updateSaved(UnaryOperator<SavedNode> change) {
    saved = saved.map(change);
    savedChanged.run();
    host.reportChange();
  }

  /** Sets the callback that follows every change of the saved node. */
  public void onSaved(Runnable callback) {
    savedChanged = callback;
  }

  /** Whether the saved node has the role of a manager. */
  public boolean isManager() {
    return saved.isPresent() && saved.get().manager();
  }

  /** Saves the managers that the agent may call; an empty list is ignored. */
  public void saveManagers(List<Peer> managers) {
    if (!managers.isEmpty()) {
      updateSaved(node -> node.withManagers(managers));
    }
  }

  /** Returns the agent's saved task state; empty if there is none yet. */
  public Optional<AgentState> agentState() {
    return agentState.map(Supplier::get);
  }

  public void agentState(AgentState now) {
    agentState(() -> now);
  }

  /** Sets the source of the saved state, which is copied only when it is read. */
  public void agentState(Supplier<AgentState> now) {
    agentState = Optional.of(now);
  }

  public boolean powered() {
    return host.powered();
  }

  public MachineState state() {
    if (host.hasProcess()) {
      return up() ? MachineState.UP : MachineState.PAUSED;
    }
    return powered() ? MachineState.WITHOUT_ENGINE : MachineState.OFF;
  }

  /** Returns whether the daemon is running and not paused. */
  public boolean up() {
    return host.up();
  }
}
