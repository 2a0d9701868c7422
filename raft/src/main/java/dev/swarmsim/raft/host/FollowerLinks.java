package dev.swarmsim.raft.host;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * The one way by which a leader's log and snapshots reach its followers. It keeps a {@link SentLog}
 * for each, and withholds what a follower's release could not apply.
 */
final class FollowerLinks {
  private final RaftNode raft;
  private final long patienceNanos;
  private final LongSupplier clock;
  private final BiPredicate<MemberId, Message> applicable;
  private final BiConsumer<MemberId, Message> network;

  /** Never iterated. */
  private final Map<MemberId, SentLog> followers = new HashMap<>();

  /**
   * Creates links on which nothing was sent.
   *
   * @param patienceNanos how long data may stay without a reply until {@link #probe} asks for one
   * @param applicable whether a member is known to be able to apply the content of a message
   */
  FollowerLinks(
      RaftNode raft,
      long patienceNanos,
      LongSupplier clock,
      BiPredicate<MemberId, Message> applicable,
      BiConsumer<MemberId, Message> network) {
    this.raft = raft;
    this.patienceNanos = patienceNanos;
    this.clock = clock;
    this.applicable = applicable;
    this.network = network;
  }

  /** Returns what a follower was sent in the current term. */
  SentLog sentTo(MemberId follower) {
    SentLog sent = followers.get(follower);
    if (sent == null || sent.term() != raft.term()) {
      sent = new SentLog(raft.term());
      followers.put(follower, sent);
    }
    return sent;
  }

  /** Sends a message without its repetitions, and returns false if it is withheld. */
  boolean send(MemberId to, Message message) {
    if (!applicable.test(to, message)) {
      return false;
    }
    boolean current = message.term() == raft.term();
    network.accept(to, current ? sentTo(to).sending(clock.getAsLong(), message) : message);
    return true;
  }

  /** Asks a follower whether it has the data in flight, if its reply is overdue. */
  void probe(MemberId to) {
    sentTo(to)
        .probe(clock.getAsLong(), patienceNanos, raft.commitIndex())
        .ifPresent(probe -> network.accept(to, probe));
  }

  void received(MemberId from, Message message) {
    SentLog sent = followers.get(from);
    if (sent != null && sent.term() == message.term()) {
      sent.received(clock.getAsLong(), message);
    }
  }
}
