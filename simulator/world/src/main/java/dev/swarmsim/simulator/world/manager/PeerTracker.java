package dev.swarmsim.simulator.world.manager;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.MemberId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Tracks a manager's peers: their last source addresses, their reachability, and which of them were
 * ever committed members.
 */
final class PeerTracker {
  /** Looked up for every message. */
  private final Map<MemberId, String> addresses = new LinkedHashMap<>();

  private final TreeSet<String> unreachable = new TreeSet<>();
  private final TreeSet<Long> known;

  /**
   * Creates a tracker.
   *
   * @param removed Raft ids of the members removed before the daemon started
   */
  PeerTracker(List<Long> removed) {
    known = new TreeSet<>(removed);
  }

  static List<Long> ids(Configuration configuration) {
    return configuration.members().stream().map(member -> member.id().value()).toList();
  }

  void receivedFrom(MemberId member, String address) {
    if (!address.equals(addresses.get(member))) {
      addresses.put(member, address);
    }
    reachable(address);
  }

  void reachable(String address) {
    if (!unreachable.isEmpty()) {
      unreachable.remove(address);
    }
  }

  void unreachable(String address) {
    unreachable.add(address);
  }

  boolean isReachable(String address) {
    return !unreachable.contains(address);
  }

  /** Returns the source address of the member's last message. */
  Optional<String> addressOf(MemberId member) {
    return Optional.ofNullable(addresses.get(member));
  }

  /** Records a committed configuration and returns the ids of all former members. */
  List<Long> removed(Configuration committed) {
    List<Long> members = ids(committed);
    known.addAll(members);
    return known.size() == members.size()
        ? List.of()
        : known.stream().filter(member -> !members.contains(member)).toList();
  }
}
