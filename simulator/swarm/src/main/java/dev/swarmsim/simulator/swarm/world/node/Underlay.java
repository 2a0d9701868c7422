package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The physical network as computed traffic meets it: cuts, firewalls and the size of packets.
 *
 * <p>An overlay network wraps each packet in VXLAN and sends it to the data path port of the other
 * node; the reply goes to the same port of the first. Firewalls and MTUs belong to the machines'
 * main network, so two nodes that both have a separate {@code --data-path-addr} avoid them.
 */
public final class Underlay {
  /** The port on which daemons gossip, over UDP and TCP. */
  public static final int GOSSIP_PORT = 7946;

  /** The driver option with the size of an overlay's packets, including the VXLAN headers. */
  public static final String MTU_OPTION = "com.docker.network.driver.mtu";

  private final Machines machines;
  private final SimNetwork network;
  private final PacketFilters filters;

  /** By cluster id. Looked up only, never iterated. */
  private final Map<String, Integer> dataPathPorts = new HashMap<>();

  Underlay(Machines machines, SimNetwork network) {
    this.machines = machines;
    this.network = network;
    this.filters = network.filters();
  }

  public PacketFilters filters() {
    return filters;
  }

  /** Records the {@code --data-path-port} of a swarm; 0 for the default. */
  public void dataPathPort(String clusterId, int port) {
    if (port != 0) {
      dataPathPorts.put(clusterId, port);
      network.changes().report(WorldPart.MACHINES);
    }
  }

  /** Returns the port on which a node receives the traffic of overlay networks. */
  public int dataPathPort(Machine machine) {
    return machine
        .saved()
        .map(node -> dataPathPorts.get(node.clusterId()))
        .orElse(Defaults.DATA_PATH_PORT);
  }

  /** Returns since when a machine's gossip has not reached another; the maximum if it does. */
  long gossipClosedSince(Machine from, Machine to) {
    return filters
        .firewall(from.hostname(), to.hostname(), GOSSIP_PORT)
        .map(PacketRule::sinceNanos)
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns whether no cut separates two machines.
   *
   * @param real whether packets are sent, so that a failure counts as an effect of the fault
   */
  public boolean linked(Machine from, Machine to, boolean real) {
    if (from == to) {
      return true;
    }
    boolean outgoing = network.isCut(from.hostname(), to.hostname());
    boolean cut = outgoing || network.isCut(to.hostname(), from.hostname());
    if (cut && real) {
      network.countUnanswered((outgoing ? from : to).hostname(), (outgoing ? to : from).hostname());
    }
    return !cut;
  }

  /** Returns whether a connection from a machine reaches a port of another. */
  public boolean connects(Machine from, Machine to, int port) {
    return linked(from, to, true)
        && PacketFilters.passes(filters.firewall(from.hostname(), to.hostname(), port), true);
  }

  /** Returns whether VXLAN packets pass between two machines in both directions. */
  boolean tunnels(Machine one, Machine other, boolean real) {
    return one == other
        || (linked(one, other, real)
            && misdirected(one).isEmpty()
            && misdirected(other).isEmpty()
            && PacketFilters.passes(firewallOnDataPath(one, other), real));
  }

  /** Returns a firewall that drops the VXLAN packets between two machines, in either direction. */
  public Optional<PacketRule> firewallOnDataPath(Machine one, Machine other) {
    if (filters.firewalls().isEmpty() || onSecondNetwork(one, other)) {
      return Optional.empty();
    }
    return filters
        .firewall(one.hostname(), other.hostname(), dataPathPort(other))
        .or(() -> filters.firewall(other.hostname(), one.hostname(), dataPathPort(one)));
  }

  /** Returns the other machine that has a node's data path address, and so gets its packets. */
  public Optional<Machine> misdirected(Machine node) {
    return node.ip().separateDataPath().flatMap(machines::resolve);
  }

  private static boolean onSecondNetwork(Machine one, Machine other) {
    return one.ip().separateDataPath().isPresent() && other.ip().separateDataPath().isPresent();
  }

  /** Returns the rule that drops an IP packet of a container. */
  public Optional<PacketRule> mtuInTheWay(
      Machine one, Machine other, Network overlay, int packetBytes) {
    return filters.mtus().isEmpty() || onSecondNetwork(one, other)
        ? Optional.empty()
        : filters.tooLarge(one.hostname(), other.hostname(), mtuOf(overlay), packetBytes);
  }

  /** Returns the size of the largest packet that an overlay network sends between nodes. */
  public static int mtuOf(Network overlay) {
    String option = overlay.getSpec().getDriver().getOptionsOrDefault(MTU_OPTION, "");
    return option.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(option) : PacketFilters.USUAL_MTU;
  }
}
