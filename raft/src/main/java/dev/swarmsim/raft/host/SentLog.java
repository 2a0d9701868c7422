package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * The entries, or the chunk of a snapshot, that a leader has sent one follower in one term. It has
 * no clock; time is an argument.
 *
 * <p>The core assumes that any message can be lost, and repeats it at each heartbeat reply. But a
 * connection keeps its messages in order, so an empty message that follows the data is enough: its
 * reply shows whether the data is missing. That message is as valid as any other, so safety does
 * not depend on this class.
 */
final class SentLog {
  private record DiskAppend(long lastIndex, long bytes) {}

  private final long term;

  // The entries that were sent without a gap follow "after". The end is null if none are known.
  private long after;
  private LogPosition end;
  private boolean accepted;

  /** Those not accepted yet. The core limits the appends from the heap itself. */
  private final ArrayDeque<DiskAppend> fromDisk = new ArrayDeque<>();

  /** An empty chunk that follows the one in flight, or null. */
  private Message.SnapshotChunk afterChunk;

  private long chunkOffset;
  private boolean probed;

  /** When data or a probe was last sent, or entries were last accepted. */
  private long progressNanos;

  // Heartbeat rounds: the last one sent, the last one before the entries, and the last reply.
  private long round;
  private long roundBefore;
  private long repliedRound;

  SentLog(long term) {
    this.term = term;
  }

  long term() {
    return term;
  }

  /** Notes an outgoing message, and returns it without the entries that were already sent. */
  Message sending(long nowNanos, Message message) {
    if (message instanceof Message.Heartbeat heartbeat) {
      round = heartbeat.round();
    } else if (message instanceof Message.AppendRequest append && !append.entries().isEmpty()) {
      return withoutRepeats(nowNanos, append);
    } else if (message instanceof Message.SnapshotChunk chunk) {
      chunkSent(nowNanos, chunk);
    }
    return message;
  }

  private Message withoutRepeats(long nowNanos, Message.AppendRequest append) {
    List<Entry> entries = append.entries();
    long sent = continueAfter(append.previous()).index() - append.previous().index();
    int repeated = (int) Math.min(entries.size(), sent);
    if (repeated < entries.size()) {
      end = entries.getLast().position();
      progressNanos = nowNanos;
    }
    return repeated == 0
        ? append
        : new Message.AppendRequest(
            term,
            entries.get(repeated - 1).position(),
            entries.subList(repeated, entries.size()),
            append.commit());
  }

  /** Returns the last entry that was sent after a position. If none was, sending begins there. */
  LogPosition continueAfter(LogPosition previous) {
    boolean none = end == null || end.index() == after;
    if (none || previous.index() < after || previous.index() > end.index()) {
      entriesLost();
      after = previous.index();
      end = previous;
      roundBefore = round;
      afterChunk = null;
    }
    return end;
  }

  /** Counts the append that was just sent from the disk against the limits of {@link #hasRoom}. */
  void sentFromDisk(long bytes) {
    // A failed write may have closed the connection already.
    if (end != null) {
      fromDisk.add(new DiskAppend(end.index(), bytes));
    }
  }

  /** Returns whether an append from the disk may follow. The first must be accepted before. */
  boolean hasRoom(RaftConfig limits) {
    return fromDisk.isEmpty()
        || (accepted
            && fromDisk.size() < limits.maxInflight()
            && fromDisk.stream().mapToLong(DiskAppend::bytes).sum() < limits.maxInflightBytes());
  }

  /** Lets all entries pass again. */
  void entriesLost() {
    end = null;
    accepted = false;
    fromDisk.clear();
  }

  private void chunkSent(long nowNanos, Message.SnapshotChunk chunk) {
    entriesLost();
    chunkOffset = chunk.offset();
    afterChunk =
        new Message.SnapshotChunk(
            term,
            chunk.last(),
            chunk.configuration(),
            chunk.offset() + chunk.data().size(),
            ByteString.EMPTY,
            false,
            chunk.checksum());
    probed = false;
    progressNanos = nowNanos;
  }

  /** Returns whether a chunk of this snapshot is in flight. */
  boolean hasChunkOf(LogPosition last) {
    return afterChunk != null && afterChunk.last().equals(last);
  }

  /**
   * Returns whether a reply needs a chunk. Before a probe, one that asks for the chunk in flight
   * answers an earlier message.
   */
  boolean needsChunk(Message.SnapshotReply reply) {
    return !hasChunkOf(reply.last()) || reply.next() != chunkOffset || probed;
  }

  /**
   * Returns an empty message that follows the data in flight, if there was no progress for a time.
   * The data itself may only wait for a slow link or disk.
   */
  Optional<Message> probe(long nowNanos, long patienceNanos, long commit) {
    if (nowNanos - progressNanos < patienceNanos || (end == null && afterChunk == null)) {
      return Optional.empty();
    }
    progressNanos = nowNanos;
    probed = true;
    return Optional.of(
        end == null ? afterChunk : new Message.AppendRequest(term, end, List.of(), commit));
  }

  /** Notes an incoming message of this term. */
  void received(long nowNanos, Message message) {
    if (message instanceof Message.HeartbeatReply reply) {
      repliedRound = Math.max(repliedRound, reply.round());
    } else if (message instanceof Message.AppendAccepted reply) {
      while (!fromDisk.isEmpty() && fromDisk.getFirst().lastIndex() <= reply.match()) {
        fromDisk.removeFirst();
        accepted = true;
        progressNanos = nowNanos;
      }
    } else if (message instanceof Message.AppendRejected rejected && showsLoss(rejected)) {
      entriesLost();
    }
  }

  private boolean showsLoss(Message.AppendRejected rejected) {
    // Replies keep their order, so a rejection before that round's reply is about earlier appends.
    // Until the next round's reply, so is that of a probe beyond the entries.
    return end != null
        && (repliedRound > roundBefore
            || (repliedRound == roundBefore && rejected.previous() <= end.index()));
  }
}
