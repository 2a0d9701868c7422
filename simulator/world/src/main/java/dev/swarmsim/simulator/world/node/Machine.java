package dev.swarmsim.simulator.world.node;

import dev.swarmsim.scheduler.agent.AgentState;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.simulator.disk.SimDisk;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.host.LocalNetworks;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.time.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** One simulated computer: its disk and its containers outlive the daemon that runs on it. */
public final class Machine {
  /** The port on which managers listen for the swarm if they are told no other. */
  public static final int SWARM_PORT = 2377;

  private final NodePlan firstPlan;
  private NodePlan plan;
  private final SimDisk disk;
  private final ContainerRuntime containers;
  private Optional<DaemonProcess> process = Optional.empty();
  private Optional<SavedNode> saved = Optional.empty();
  private Optional<AgentState> agentState = Optional.empty();
  private final LocalNetworks networks;
  private final CrashPointTrigger crashPoint = new CrashPointTrigger();
  private boolean powered;
  private int swarmsBegun;
  private String advertised = "";
  private int port;
  private String address;

  public Machine(NodePlan plan, SimDisk disk, ContainerRuntime containers, LocalNetworks networks) {
    this.networks = networks;
    this.firstPlan = plan;
    this.plan = plan;
    listensOn(SWARM_PORT);
    this.disk = disk;
    this.containers = containers;
  }

  /** Its host name. */
  public String hostname() {
    return plan.name();
  }

  /** What the scenario says of it at first. */
  public NodePlan firstPlan() {
    return firstPlan;
  }

  /** What it is now. */
  public NodePlan plan() {
    return plan;
  }

  /** It has other resources from now on; its agent tells the swarm so in a new session. */
  public void resize(NodePlan changed) {
    plan = changed;
    containers.ground().resize(changed);
  }

  /** It begins a swarm, maybe not its first. */
  public void beginsSwarm() {
    swarmsBegun++;
  }

  /** Dice for something that it does in a swarm; those of each swarm that it began are others. */
  public RandomGenerator random(RandomStreams streams, String purpose, String... names) {
    List<String> all = new ArrayList<>(List.of(hostname()));
    all.addAll(List.of(names));
    if (swarmsBegun > 1) {
      all.add("swarm " + swarmsBegun);
    }
    return streams.stream(purpose, all.toArray(String[]::new));
  }

  /**
   * Others may join at that address, too.
   *
   * @param host an IP address; what else can be given names the machine itself
   */
  public void advertise(String host) {
    advertised = host.matches("[0-9.]+") ? host : "";
  }

  /** The address that it told others to join at, without a port. */
  public String advertised() {
    return advertised.isEmpty() ? hostname() : advertised;
  }

  /** Its daemon listens on that port, also when it starts again. */
  public final void listensOn(int wanted) {
    port = wanted;
    address = plan.name() + ":" + wanted;
  }

  public int port() {
    return port;
  }

  /** Where its daemon is reached by others. */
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

  /** What waits for its manager to come to a point. */
  public CrashPointTrigger crashPoint() {
    return crashPoint;
  }

  /** Returns the daemon process; empty while none runs. */
  public Optional<DaemonProcess> process() {
    return process;
  }

  public void process(Optional<DaemonProcess> now) {
    process = now;
  }

  /** What its daemon keeps of the swarm; empty if it is in none. */
  public Optional<SavedNode> saved() {
    return saved;
  }

  public void saved(Optional<SavedNode> now) {
    saved = now;
    if (now.isEmpty()) {
      agentState = Optional.empty();
      networks.leftSwarm();
    }
  }

  /** Changes the saved state; does nothing outside a swarm. */
  public void updateSaved(UnaryOperator<SavedNode> change) {
    saved = saved.map(change);
  }

  /** Saves the managers that the agent may call; an empty list is ignored. */
  public void saveManagers(List<Peer> managers) {
    if (!managers.isEmpty()) {
      updateSaved(node -> node.withManagers(managers));
    }
  }

  /** What its agent keeps of its tasks; empty if there is nothing yet. */
  public Optional<AgentState> agentState() {
    return agentState;
  }

  public void agentState(AgentState now) {
    agentState = Optional.of(now);
  }

  public boolean powered() {
    return powered;
  }

  public void powered(boolean now) {
    powered = now;
  }

  public MachineState state() {
    if (process.isPresent()) {
      return up() ? MachineState.UP : MachineState.PAUSED;
    }
    return powered ? MachineState.WITHOUT_ENGINE : MachineState.OFF;
  }

  /** Whether its daemon runs and is not paused. */
  public boolean up() {
    return process.isPresent() && !process.get().paused();
  }
}
