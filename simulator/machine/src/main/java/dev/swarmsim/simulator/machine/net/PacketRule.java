package dev.swarmsim.simulator.machine.net;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** A closed port or a limit on the size of packets. Two rules may be alike, so it has identity. */
public final class PacketRule {
  private final SortedSet<String> targets;
  private final Optional<SortedSet<String>> peers;
  private final int value;
  private final long sinceNanos;
  private long dropped;

  /**
   * Creates a rule for the packets that arrive at some machines.
   *
   * @param peers the other ends; empty for all
   * @param value the port, or the size in bytes
   */
  public PacketRule(
      List<String> targets, Optional<List<String>> peers, int value, long sinceNanos) {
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

  public List<String> targets() {
    return List.copyOf(targets);
  }

  /** Takes a machine out of the targets, and returns whether it was one. */
  boolean spare(String machine) {
    return targets.remove(machine);
  }

  public Optional<List<String>> peers() {
    return peers.map(List::copyOf);
  }

  public int value() {
    return value;
  }

  /** Returns the virtual time from which it applies. */
  public long sinceNanos() {
    return sinceNanos;
  }

  /** Returns the number of connections and pings that it has stopped. */
  public long dropped() {
    return dropped;
  }

  /** Counts one such connection. */
  public void drop() {
    dropped++;
  }
}
