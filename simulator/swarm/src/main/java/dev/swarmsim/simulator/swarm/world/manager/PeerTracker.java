package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Tracks a manager's peers: their last source addresses, their reachability, and which of them were
 * ever committed members.
 */
final class PeerTracker {
  /** The addresses of one member. */
  private static final class Addresses {
    private final long id;
    private Optional<String> configured = Optional.empty();
    private Optional<String> source = Optional.empty();

    Addresses(long id) {
      this.id = id;
    }
  }

  /** Searched for every message. */
  private Addresses[] peers = {};

  /** The configuration from which {@link Addresses#configured} was read. */
  private Configuration configuration = Configuration.EMPTY;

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
    var ids = new ArrayList<Long>();
    for (Member member : configuration.members()) {
      ids.add(member.id().value());
    }
    return ids;
  }

  void receivedFrom(MemberId member, String address) {
    Addresses peer = peer(member);
    if (peer.source.isEmpty() || !peer.source.get().equals(address)) {
      peer.source = Optional.of(address);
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

  /** Returns a member's address in the configuration, or else the source of its last message. */
  @SuppressWarnings("ReferenceEquality") // An equal copy is only read again.
  Optional<String> addressOf(MemberId member, Configuration latest) {
    if (latest != configuration) {
      configuration = latest;
      for (Addresses peer : peers) {
        peer.configured = Optional.empty();
      }
      for (Member one : latest.members()) {
        peer(one.id()).configured = Optional.of(one.address().intern());
      }
    }
    Addresses peer = peer(member);
    return peer.configured.isPresent() ? peer.configured : peer.source;
  }

  private Addresses peer(MemberId member) {
    for (Addresses peer : peers) {
      if (peer.id == member.value()) {
        return peer;
      }
    }
    var added = new Addresses(member.value());
    peers = Arrays.copyOf(peers, peers.length + 1);
    peers[peers.length - 1] = added;
    return added;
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
