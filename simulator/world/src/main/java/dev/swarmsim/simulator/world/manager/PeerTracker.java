package dev.swarmsim.simulator.world.manager;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.MemberId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What a manager knows of the members beside their list: from where each was last heard, who cannot
 * be reached, and who was one for certain.
 */
final class PeerTracker {
  /** Looked up at every message. */
  private final Map<MemberId, String> addresses = new LinkedHashMap<>();

  private final TreeSet<String> unreachable = new TreeSet<>();
  private final TreeSet<Long> known;

  /**
   * @param removed Raft ids that were members before the daemon started, and no longer then
   */
  PeerTracker(List<Long> removed) {
    known = new TreeSet<>(removed);
  }

  static List<Long> ids(Configuration configuration) {
    return configuration.members().stream().map(member -> member.id().value()).toList();
  }

  void heardFrom(MemberId member, String address) {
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

  /** From where the member was last heard. */
  Optional<String> addressOf(MemberId member) {
    return Optional.ofNullable(addresses.get(member));
  }

  /** The members are these, by a committed entry; says who has been one and is not. */
  List<Long> removed(Configuration committed) {
    List<Long> members = ids(committed);
    known.addAll(members);
    return known.stream().filter(member -> !members.contains(member)).toList();
  }
}
