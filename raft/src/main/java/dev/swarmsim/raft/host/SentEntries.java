package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes the entries from an append that its follower was already sent.
 *
 * <p>The core assumes that any message can be lost, and repeats a probe at each heartbeat reply. It
 * also repeats what {@link EvictedEntrySender} has sent ahead. But a connection keeps its messages
 * in order, so an append that begins after those entries is enough: the follower accepts it if it
 * has them, and rejects it otherwise. The shorter append is as valid as any other, so safety does
 * not depend on this class.
 */
final class SentEntries {
  /** What one follower was sent in one term. */
  private static final class Sent {
    private final long term;

    // The entries that were sent without a gap; none if these indexes are equal.
    private long after;
    private long through;

    // Heartbeat rounds: the last one sent, the last one before those entries, and the last reply.
    private long round;
    private long roundBefore;
    private long repliedRound;

    Sent(long term) {
      this.term = term;
    }
  }

  /** Never iterated. */
  private final Map<MemberId, Sent> followers = new HashMap<>();

  private Sent inTerm(MemberId follower, long term) {
    Sent sent = followers.get(follower);
    if (sent == null || sent.term != term) {
      sent = new Sent(term);
      followers.put(follower, sent);
    }
    return sent;
  }

  /** Notes an outgoing message, and returns what must be sent of it. */
  Message withoutRepeats(MemberId to, Message message) {
    if (message instanceof Message.Heartbeat heartbeat) {
      inTerm(to, message.term()).round = heartbeat.round();
    } else if (message instanceof Message.AppendRequest append && !append.entries().isEmpty()) {
      return shorten(inTerm(to, message.term()), append);
    }
    return message;
  }

  private static Message shorten(Sent sent, Message.AppendRequest append) {
    long previous = append.previous().index();
    if (sent.after == sent.through || previous < sent.after || previous > sent.through) {
      sent.after = previous;
      sent.through = previous;
      sent.roundBefore = sent.round;
    }
    List<Entry> entries = append.entries();
    int repeated = (int) Math.min(entries.size(), sent.through - previous);
    sent.through += entries.size() - repeated;
    return repeated == 0
        ? append
        : new Message.AppendRequest(
            append.term(),
            entries.get(repeated - 1).position(),
            entries.subList(repeated, entries.size()),
            append.commit());
  }

  /** Notes an incoming message, and returns whether it shows that sent entries are missing. */
  boolean showsLoss(MemberId from, Message message) {
    Sent sent = followers.get(from);
    if (sent == null || sent.term != message.term()) {
      return false;
    }
    if (message instanceof Message.HeartbeatReply reply) {
      sent.repliedRound = Math.max(sent.repliedRound, reply.round());
    }
    if (!(message instanceof Message.AppendRejected rejected)) {
      return false;
    }
    // Replies keep their order, so a rejection before that round's reply is about earlier appends.
    // Until the next round's reply, so is that of a probe beyond the entries.
    return sent.repliedRound > sent.roundBefore
        || (sent.repliedRound == sent.roundBefore && rejected.previous() <= sent.through);
  }

  /** Lets all entries pass again. */
  void lost(MemberId follower) {
    Sent sent = followers.get(follower);
    if (sent != null) {
      sent.through = sent.after;
    }
  }
}
