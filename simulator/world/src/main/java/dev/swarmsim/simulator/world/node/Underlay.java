package dev.swarmsim.simulator.world.node;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.simulator.net.SimNetwork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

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

  private static final int USUAL_MTU = 1500;
  private static final int VXLAN_BYTES = 50;

  /**
   * A closed port or a limit on the size of packets. Two rules may be alike, so it has identity.
   */
  public static final class Rule {
    private final SortedSet<String> targets;
    private final Optional<SortedSet<String>> peers;
    private final int value;
    private final long sinceNanos;
    private long dropped;

    /**
     * @param peers the other ends; empty for all
     * @param value the port, or the size in bytes
     */
    public Rule(List<String> targets, Optional<List<String>> peers, int value, long sinceNanos) {
      this.targets = new TreeSet<>(targets);
      this.peers = peers.map(TreeSet::new);
      this.value = value;
      this.sinceNanos = sinceNanos;
    }

    /** Returns whether it applies to the packets from one machine to another. */
    public boolean covers(String from, String to) {
      return !from.equals(to)
          && targets.contains(to)
          && peers.map(some -> some.contains(from)).orElse(true);
    }

    /** Returns whether an overlay sends a container's IP packet in a size above this limit. */
    public boolean isExceededBy(Network overlay, int packetBytes) {
      return value < Math.min((long) packetBytes + VXLAN_BYTES, mtuOf(overlay));
    }

    public List<String> targets() {
      return List.copyOf(targets);
    }

    public Optional<List<String>> peers() {
      return peers.map(List::copyOf);
    }

    public int value() {
      return value;
    }

    /** Returns the number of computed connections and pings that it has stopped. */
    public long dropped() {
      return dropped;
    }

    /** Counts one such connection. */
    public void drop() {
      dropped++;
    }
  }

  private final Machines machines;
  private final SimNetwork network;
  private final List<Rule> firewalls = new ArrayList<>();
  private final List<Rule> mtus = new ArrayList<>();

  /** By cluster id. Looked up only, never iterated. */
  private final Map<String, Integer> dataPathPorts = new HashMap<>();

  Underlay(Machines machines, SimNetwork network) {
    this.machines = machines;
    this.network = network;
  }

  public void addFirewall(Rule rule) {
    firewalls.add(rule);
  }

  public void addMtu(Rule rule) {
    mtus.add(rule);
  }

  public void remove(Rule rule) {
    firewalls.remove(rule);
    mtus.remove(rule);
  }

  /** Takes a machine out of the targets of all rules. */
  public void repair(String machine) {
    firewalls.forEach(rule -> rule.targets.remove(machine));
    mtus.forEach(rule -> rule.targets.remove(machine));
  }

  public List<Rule> firewalls() {
    return Collections.unmodifiableList(firewalls);
  }

  public List<Rule> mtus() {
    return Collections.unmodifiableList(mtus);
  }

  /** Records the {@code --data-path-port} of a swarm; 0 for the default. */
  public void dataPathPort(String clusterId, int port) {
    if (port != 0) {
      dataPathPorts.put(clusterId, port);
    }
  }

  /** Returns the port on which a node receives the traffic of overlay networks. */
  public int dataPathPort(Machine machine) {
    return machine
        .saved()
        .map(node -> dataPathPorts.get(node.clusterId()))
        .orElse(Defaults.DATA_PATH_PORT);
  }

  /** Returns the oldest firewall that drops the packets from a machine to a port of another. */
  public Optional<Rule> firewall(String from, String to, int port) {
    for (Rule rule : firewalls) {
      if (rule.value == port && rule.covers(from, to)) {
        return Optional.of(rule);
      }
    }
    return Optional.empty();
  }

  /** Returns the firewall that drops the packets from outside the swarm to a port. */
  public Optional<Rule> firewallForVisitors(String to, int port) {
    return firewall("", to, port);
  }

  /** Returns since when a machine's gossip has not reached another; the maximum if it does. */
  long gossipClosedSince(Machine from, Machine to) {
    return firewall(from.hostname(), to.hostname(), GOSSIP_PORT)
        .map(rule -> rule.sinceNanos)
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
    return linked(from, to, true) && passes(firewall(from.hostname(), to.hostname(), port), true);
  }

  /** Returns whether VXLAN packets pass between two machines in both directions. */
  boolean tunnels(Machine one, Machine other, boolean real) {
    return one == other
        || (linked(one, other, real)
            && misdirected(one).isEmpty()
            && misdirected(other).isEmpty()
            && passes(dataPathFirewall(one, other), real));
  }

  private static boolean passes(Optional<Rule> firewall, boolean real) {
    if (real) {
      firewall.ifPresent(Rule::drop);
    }
    return firewall.isEmpty();
  }

  /** Returns a firewall that drops the VXLAN packets between two machines, in either direction. */
  public Optional<Rule> dataPathFirewall(Machine one, Machine other) {
    if (firewalls.isEmpty() || onSecondNetwork(one, other)) {
      return Optional.empty();
    }
    return firewall(one.hostname(), other.hostname(), dataPathPort(other))
        .or(() -> firewall(other.hostname(), one.hostname(), dataPathPort(one)));
  }

  /** Returns the other machine that has a node's data path address, and so gets its packets. */
  public Optional<Machine> misdirected(Machine node) {
    return node.ip().separateDataPath().flatMap(machines::resolve);
  }

  private static boolean onSecondNetwork(Machine one, Machine other) {
    return one.ip().separateDataPath().isPresent() && other.ip().separateDataPath().isPresent();
  }

  /**
   * Returns the rule that drops an IP packet of a container. The sender splits packets that exceed
   * the overlay's own MTU, and nothing tells it of a smaller one on the way.
   */
  public Optional<Rule> tooLarge(Machine one, Machine other, Network overlay, int packetBytes) {
    if (mtus.isEmpty() || onSecondNetwork(one, other)) {
      return Optional.empty();
    }
    return mtus.stream()
        .filter(rule -> rule.isExceededBy(overlay, packetBytes))
        .filter(
            rule ->
                rule.covers(one.hostname(), other.hostname())
                    || rule.covers(other.hostname(), one.hostname()))
        .min(Comparator.comparingInt(Rule::value));
  }

  /** Returns the size of the largest packet that an overlay network sends between nodes. */
  public static int mtuOf(Network overlay) {
    String option = overlay.getSpec().getDriver().getOptionsOrDefault(MTU_OPTION, "");
    return option.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(option) : USUAL_MTU;
  }
}
