package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Sends a follower the entries that a leader has evicted from its heap. The core asks for them with
 * an append without entries, and again after each acknowledgement. This class reads them from the
 * disk, for as long as the follower's {@link SentLog} has room.
 *
 * <p>Evicted entries are committed and never change, so such an append is correct however late it
 * is sent. The core repeats its request until the follower replies, so any may be ignored.
 */
final class EvictedEntrySender {
  private final RaftServerOptions options;
  private final RaftNode raft;
  private final LogStore store;
  private final Background thread;
  private final FollowerLinks links;
  private final LongSupplier clock;
  private final SortedMap<MemberId, Reader> readers = new TreeMap<>();

  EvictedEntrySender(
      RaftServerOptions options,
      RaftNode raft,
      LogStore store,
      Background thread,
      FollowerLinks links,
      LongSupplier clock) {
    this.options = options;
    this.raft = raft;
    this.store = store;
    this.thread = thread;
    this.links = links;
    this.clock = clock;
  }

  /** Returns whether an append lacks entries that are only on disk. */
  boolean lacksEntries(Message.AppendRequest append) {
    long previous = append.previous().index();
    return append.entries().isEmpty()
        && previous + 1 < raft.firstCachedIndex()
        && previous >= raft.log().snapshotPosition().index();
  }

  /** Sends the entries that an append lacks, unless they are under way. */
  void send(MemberId to, Message.AppendRequest append) {
    Reader reader = readers.computeIfAbsent(to, Reader::new);
    reader.request = append;
    reader.askedNanos = clock.getAsLong();
    reader.advance();
    if (reader.isCurrent() && reader.lastSent().index() > append.previous().index()) {
      links.probe(to);
    }
  }

  /** Ends the work for a follower, because the core sends it something else. */
  void superseded(MemberId to) {
    Reader reader = readers.get(to);
    if (reader != null) {
      reader.request = null;
      reader.ahead = List.of();
    }
  }

  /** Frees the entries of followers that have stopped asking. */
  void dropIdle() {
    long idleSince = clock.getAsLong() - options.electionTimeoutNanos();
    readers.values().removeIf(reader -> !reader.reading && reader.askedNanos <= idleSince);
  }

  private final class Reader {
    private final MemberId to;

    /** Null if it is superseded. */
    private Message.AppendRequest request;

    private long askedNanos;
    private boolean reading;

    /** Read and not sent yet, because one record of the log may fill many messages. */
    private List<Entry> ahead = List.of();

    Reader(MemberId to) {
      this.to = to;
    }

    boolean isCurrent() {
      return request != null && request.term() == raft.term();
    }

    LogPosition lastSent() {
      return links.sentTo(to).continueAfter(request.previous());
    }

    void advance() {
      while (!reading && isCurrent()) {
        LogPosition previous = lastSent();
        if (!links.sentTo(to).hasRoom(options.raft()) || previous.index() >= raft.appliedIndex()) {
          return;
        }
        if (ahead.isEmpty() || ahead.getFirst().index() != previous.index() + 1) {
          read(previous.index() + 1);
        } else if (!sendAfter(previous)) {
          return;
        }
      }
    }

    private void read(long from) {
      reading = true;
      // Also beyond the evicted entries, so that the follower does not trail the eviction for ever.
      long through = raft.appliedIndex();
      thread.run(() -> {
        List<Entry> entries = store.read(from, through, options.raft().maxMessageBytes());
        return () -> () -> loaded(entries);
      });
    }

    /** There are no entries if a snapshot has replaced them, which the core then sends. */
    private void loaded(List<Entry> entries) {
      reading = false;
      ahead = entries;
      if (!entries.isEmpty()) {
        advance();
      }
    }

    /** Returns false if the append is withheld. */
    private boolean sendAfter(LogPosition previous) {
      int count = 1;
      long bytes = RaftNode.heapBytes(ahead.getFirst());
      while (count < ahead.size()
          && bytes + RaftNode.heapBytes(ahead.get(count)) <= options.raft().maxMessageBytes()) {
        bytes += RaftNode.heapBytes(ahead.get(count++));
      }
      var append =
          new Message.AppendRequest(
              request.term(), previous, ahead.subList(0, count), request.commit());
      if (!links.send(to, append)) {
        return false;
      }
      links.sentTo(to).sentFromDisk(bytes);
      ahead = count == ahead.size() ? List.of() : ahead.subList(count, ahead.size());
      return true;
    }
  }
}
