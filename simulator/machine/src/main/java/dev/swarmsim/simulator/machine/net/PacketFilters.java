package dev.swarmsim.simulator.machine.net;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The firewalls and MTUs of the machines' network.
 *
 * <p>Only the software on the machines knows which of its traffic uses which port. It asks here for
 * traffic that it computes, and sets a {@link ConnectionFilter} for the messages that it sends.
 */
public final class PacketFilters {
  /** The source of packets from a computer that is none of the machines. */
  public static final String OUTSIDE = "";

  /** The largest packet on Ethernet, in bytes. */
  public static final int USUAL_MTU = 1500;

  /** The headers of IP and ICMP. */
  public static final int PING_HEADER_BYTES = 28;

  /** The headers of IP and of TCP with timestamps. */
  private static final int TCP_HEADER_BYTES = 52;

  private static final int VXLAN_BYTES = 50;

  private final List<PacketRule> firewalls = new ArrayList<>();
  private final List<PacketRule> mtus = new ArrayList<>();
  private final Runnable opened;
  private final Runnable onChange;

  /** Creates filters without rules; {@code opened} runs after a port has been opened. */
  PacketFilters(Runnable onChange, Runnable opened) {
    this.onChange = onChange;
    this.opened = opened;
  }

  public void addFirewall(PacketRule rule) {
    firewalls.add(rule);
    onChange.run();
  }

  public void addMtu(PacketRule rule) {
    mtus.add(rule);
    onChange.run();
  }

  public void remove(PacketRule rule) {
    mtus.remove(rule);
    onChange.run();
    if (firewalls.remove(rule)) {
      opened.run();
    }
  }

  /** Takes a machine out of the targets of all rules. */
  public void repair(String machine) {
    mtus.forEach(rule -> rule.spare(machine));
    boolean changed = false;
    for (PacketRule rule : firewalls) {
      changed |= rule.spare(machine);
    }
    onChange.run();
    if (changed) {
      opened.run();
    }
  }

  public List<PacketRule> firewalls() {
    return Collections.unmodifiableList(firewalls);
  }

  public List<PacketRule> mtus() {
    return Collections.unmodifiableList(mtus);
  }

  /** Returns the oldest firewall that drops the packets from a machine to a port of another. */
  public Optional<PacketRule> firewall(String from, String to, int port) {
    for (int i = 0; i < firewalls.size(); i++) {
      PacketRule rule = firewalls.get(i);
      if (rule.value() == port && rule.covers(from, to)) {
        return Optional.of(rule);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether there is no rule in the way.
   *
   * @param real whether packets are sent, so that a failure counts as an effect of the rule
   */
  public static boolean passes(Optional<PacketRule> obstacle, boolean real) {
    if (real) {
      obstacle.ifPresent(PacketRule::drop);
    }
    return obstacle.isEmpty();
  }

  /** Returns the size of a TCP packet with this much data, before it is split. */
  public static int tcpPacketBytes(int dataBytes) {
    return (int) Math.min(Integer.MAX_VALUE, (long) dataBytes + TCP_HEADER_BYTES);
  }

  /**
   * Returns the rule that drops an IP packet in a VXLAN tunnel. The sender splits packets that
   * exceed the tunnel's own MTU, and nothing tells it of a smaller one on the way.
   *
   * @param tunnelMtu the largest packet that the tunnel sends, with its headers
   */
  public Optional<PacketRule> tooLarge(String one, String other, int tunnelMtu, int packetBytes) {
    long sentBytes = Math.min((long) packetBytes + VXLAN_BYTES, tunnelMtu);
    return mtus.stream()
        .filter(rule -> rule.value() < sentBytes)
        .filter(rule -> rule.covers(one, other) || rule.covers(other, one))
        .min(Comparator.comparingInt(PacketRule::value));
  }
}
