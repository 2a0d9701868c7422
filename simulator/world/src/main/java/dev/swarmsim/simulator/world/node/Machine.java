package dev.swarmsim.simulator.world.node;

import dev.swarmsim.scheduler.agent.AgentState;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.simulator.disk.SimDisk;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.host.LocalNetworks;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.time.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** One simulated computer. Its disk and containers survive a restart of the daemon. */
public final class Machine {
  /** The default port for swarm traffic. */
  public static final int SWARM_PORT = 2377;

  private final NodePlan firstPlan;
  private NodePlan plan;
  private final SimDisk disk;
  private final ContainerRuntime containers;
  private Optional<DaemonProcess> process = Optional.empty();
  private Optional<SavedNode> saved = Optional.empty();
  private Optional<Supplier<AgentState>> agentState = Optional.empty();
  private final LocalNetworks networks;
  private final CrashPointTrigger crashPoint = new CrashPointTrigger();
  private Runnable savedChanged = () -> {};
  private Runnable stateChanged = () -> {};
  private Optional<NodeDescription> description = Optional.empty();
  private boolean powered;
  private int swarmsBegun;
  private final MachineAddress ip;
  private Optional<NodeCertificate> certificate = Optional.empty();
  private String rootDigest = "";
  private int port;
  private String address;

  public Machine(NodePlan plan, SimDisk disk, ContainerRuntime containers, LocalNetworks networks) {
    this.networks = networks;
    this.firstPlan = plan;
    this.plan = plan;
    this.ip = new MachineAddress(plan.name(), plan.ip());
    listensOn(SWARM_PORT);
    this.disk = disk;
    this.containers = containers;
  }

  public String hostname() {
    return plan.name();
  }

  /** Returns the machine's configuration as the scenario defines it. */
  public NodePlan firstPlan() {
    return firstPlan;
  }

  /** Returns the current configuration, including any resize. */
  public NodePlan plan() {
    return plan;
  }

  /** Changes the resources; the agent reports them in its next dispatcher session. */
  public void resize(NodePlan changed) {
    plan = changed;
    containers.platform().resize(changed);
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
    address = (plan.name() + ":" + newPort).intern();
  }

  public int port() {
    return port;
  }

  /** Returns the {@code host:port} at which other nodes reach the daemon. */
  public String address() {
    return address;
  }

  public SimDisk disk() {
    return disk;
  }

  public ContainerRuntime containers() {
    return containers;
  }

  public LocalNetworks networks() {
    return networks;
  }

  /** Returns the trigger for crash points in this machine's manager. */
  public CrashPointTrigger crashPoint() {
    return crashPoint;
  }

  /** Returns the daemon process; empty while none runs. */
  public Optional<DaemonProcess> process() {
    return process;
  }

  public void process(Optional<DaemonProcess> now) {
    process = now;
    now.ifPresent(started -> started.onPause(stateChanged, stateChanged));
    stateChanged.run();
  }

  /** Returns the saved swarm state; empty outside a swarm. */
  public Optional<SavedNode> saved() {
    return saved;
  }

  public void saved(Optional<SavedNode> now) {
    saved = now;
    savedChanged.run();
    if (now.isEmpty()) {
      agentState = Optional.empty();
      certificate = Optional.empty();
      rootDigest = "";
      networks.leftSwarm();
    }
  }

  /** Changes the saved state; does nothing outside a swarm. */
  public void updateSaved(UnaryOperator<SavedNode> change) {
    saved = saved.map(change);
    savedChanged.run();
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
    return powered;
  }

  public void powered(boolean now) {
    powered = now;
    stateChanged.run();
  }

  /** Sets the callback that follows every change of the {@link #state}, before the first. */
  void onStateChange(Runnable callback) {
    stateChanged = callback;
  }

  public MachineState state() {
    if (process.isPresent()) {
      return up() ? MachineState.UP : MachineState.PAUSED;
    }
    return powered ? MachineState.WITHOUT_ENGINE : MachineState.OFF;
  }

  /** Returns whether the daemon is running and not paused. */
  public boolean up() {
    return process.isPresent() && !process.get().paused();
  }
}
