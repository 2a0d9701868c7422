package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Sends a follower the entries that a leader has evicted from its heap. The core asks for them with
 * an append without entries, and this class adds them from the disk.
 *
 * <p>Evicted entries are committed and never change, so such an append is correct however late it
 * is sent. The core repeats its request until the follower replies, so any may be ignored.
 */
final class EvictedEntrySender {
  private static final class Follower {
    /** Read and not sent yet, because one record of the log may fill many messages. */
    private List<Entry> ahead = List.of();

    private boolean reading;
    private long sentTerm;
    private LogPosition sentAfter = LogPosition.ORIGIN;
    private long sentNanos;
  }

  private final RaftServerOptions options;
  private final RaftNode raft;
  private final LogStore store;
  private final Background thread;
  private final BiConsumer<MemberId, Message> network;
  private final LongSupplier clock;
  private final SortedMap<MemberId, Follower> followers = new TreeMap<>();

  EvictedEntrySender(
      RaftServerOptions options,
      RaftNode raft,
      LogStore store,
      Background thread,
      BiConsumer<MemberId, Message> network,
      LongSupplier clock) {
    this.options = options;
    this.raft = raft;
    this.store = store;
    this.thread = thread;
    this.network = network;
    this.clock = clock;
  }

  /** Returns whether an append lacks entries that are only on disk. */
  boolean lacksEntries(Message.AppendRequest append) {
    long previous = append.previous().index();
    return append.entries().isEmpty()
        && previous + 1 < raft.firstCachedIndex()
        && previous >= raft.log().snapshotPosition().index();
  }

  /** Adds entries to an append and sends it, unless an equal one is under way. */
  void send(MemberId to, Message.AppendRequest append) {
    Follower follower = followers.computeIfAbsent(to, id -> new Follower());
    boolean repeated =
        append.term() == follower.sentTerm
            && append.previous().equals(follower.sentAfter)
            && isRecent(follower);
    if (follower.reading || repeated) {
      return;
    }
    long from = append.previous().index() + 1;
    List<Entry> ahead = follower.ahead;
    if (!ahead.isEmpty() && ahead.getFirst().index() == from) {
      send(to, follower, append, ahead);
      return;
    }
    follower.reading = true;
    follower.ahead = List.of();
    // Also beyond the evicted entries, so that the follower does not trail the eviction for ever.
    long through = raft.appliedIndex();
    thread.run(
        () -> {
          List<Entry> entries = store.read(from, through, options.raft().maxMessageBytes());
          return () -> () -> send(to, follower, append, entries);
        });
  }

  private void send(
      MemberId to, Follower follower, Message.AppendRequest append, List<Entry> entries) {
    follower.reading = false;
    if (entries.isEmpty()) {
      return; // A snapshot has replaced them, and the core sends that next.
    }
    int count = 1;
    long bytes = RaftNode.heapBytes(entries.getFirst());
    while (count < entries.size()
        && bytes + RaftNode.heapBytes(entries.get(count)) <= options.raft().maxMessageBytes()) {
      bytes += RaftNode.heapBytes(entries.get(count++));
    }
    follower.ahead = count == entries.size() ? List.of() : entries.subList(count, entries.size());
    follower.sentTerm = append.term();
    follower.sentAfter = append.previous();
    follower.sentNanos = clock.getAsLong();
    network.accept(
        to,
        new Message.AppendRequest(
            append.term(), append.previous(), entries.subList(0, count), append.commit()));
  }

  /** Frees the entries of followers that have stopped asking. */
  void dropIdle() {
    followers.values().removeIf(follower -> !follower.reading && !isRecent(follower));
  }

  private boolean isRecent(Follower follower) {
    return clock.getAsLong() - follower.sentNanos < options.electionTimeoutNanos();
  }
}
