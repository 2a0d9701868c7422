package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Sends a follower the entries that a leader has evicted from its heap. The core asks for them with
 * an append without entries, and again after each acknowledgement. This class adds them from the
 * disk, and after the first acknowledgement keeps {@code maxInflightBytes} under way.
 *
 * <p>Evicted entries are committed and never change, so such an append is correct however late it
 * is sent. The core repeats its request until the follower replies, so any may be ignored.
 */
final class EvictedEntrySender {
  private record InFlight(long lastIndex, long bytes) {}

  private final RaftServerOptions options;
  private final RaftNode raft;
  private final LogStore store;
  private final Background thread;
  private final BiConsumer<MemberId, Message> network;
  private final LongSupplier clock;
  private final SortedMap<MemberId, Transfer> transfers = new TreeMap<>();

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

  /** Sends the entries that an append lacks, unless they are under way. */
  void send(MemberId to, Message.AppendRequest append) {
    Transfer transfer = transfers.get(to);
    if (transfer != null && transfer.isContinuedBy(append)) {
      transfer.acknowledge(append);
    } else if (transfer == null || !transfer.reading) {
      transfer = new Transfer(to, append);
      transfers.put(to, transfer);
    }
    transfer.advance();
  }

  /** Makes the next request start again, because entries that were sent are missing. */
  void lost(MemberId to) {
    transfers.remove(to);
  }

  /** Frees the entries of followers that have stopped asking. */
  void dropIdle() {
    transfers.values().removeIf(transfer -> !transfer.reading && timedOut(transfer.askedNanos));
  }

  private boolean timedOut(long sinceNanos) {
    return clock.getAsLong() - sinceNanos >= options.electionTimeoutNanos();
  }

  private final class Transfer {
    private final MemberId to;
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
    private Message.AppendRequest request;
    private LogPosition sent;
    private long progressNanos = clock.getAsLong();
    private long askedNanos = progressNanos;
    private boolean matches;
    private boolean reading;

    /** Read and not sent yet, because one record of the log may fill many messages. */
    private List<Entry> ahead = List.of();

    Transfer(MemberId to, Message.AppendRequest request) {
      this.to = to;
      this.request = request;
      this.sent = request.previous();
    }

    boolean isContinuedBy(Message.AppendRequest next) {
      long index = next.previous().index();
      long before = request.previous().index();
      return next.term() == request.term() && index >= before && index <= sent.index();
    }

    void acknowledge(Message.AppendRequest next) {
      request = next;
      askedNanos = clock.getAsLong();
      while (!inFlight.isEmpty() && inFlight.getFirst().lastIndex() <= next.previous().index()) {
        inFlight.removeFirst();
        matches = true;
        progressNanos = clock.getAsLong();
      }
      if (!inFlight.isEmpty() && timedOut(progressNanos)) {
        // The follower rejects this if it lacks an entry that was sent.
        progressNanos = askedNanos;
        network.accept(to, new Message.AppendRequest(next.term(), sent, List.of(), next.commit()));
      }
    }

    void advance() {
      while (!reading && hasRoom() && raft.term() == request.term()) {
        if (!ahead.isEmpty()) {
          sendNext();
        } else if (sent.index() < raft.appliedIndex()) {
          read();
        } else {
          return;
        }
      }
    }

    private boolean hasRoom() {
      return inFlight.isEmpty()
          || (matches
              && inFlight.size() < options.raft().maxInflight()
              && inFlight.stream().mapToLong(InFlight::bytes).sum()
                  < options.raft().maxInflightBytes());
    }

    private void read() {
      reading = true;
      long from = sent.index() + 1;
      // Also beyond the evicted entries, so that the follower does not trail the eviction for ever.
      long through = raft.appliedIndex();
      thread.run(
          () -> {
            List<Entry> entries = store.read(from, through, options.raft().maxMessageBytes());
            return () -> () -> loaded(entries);
          });
    }

    /** There are no entries if a snapshot has replaced them, which the core then sends. */
    private void loaded(List<Entry> entries) {
      reading = false;
      ahead = entries;
      if (inFlight.isEmpty()) {
        progressNanos = clock.getAsLong();
      }
      if (!entries.isEmpty() && equals(transfers.get(to))) {
        advance();
      }
    }

    private void sendNext() {
      int count = 1;
      long bytes = RaftNode.heapBytes(ahead.getFirst());
      while (count < ahead.size()
          && bytes + RaftNode.heapBytes(ahead.get(count)) <= options.raft().maxMessageBytes()) {
        bytes += RaftNode.heapBytes(ahead.get(count++));
      }
      var append =
          new Message.AppendRequest(
              request.term(), sent, ahead.subList(0, count), request.commit());
      sent = append.entries().getLast().position();
      ahead = count == ahead.size() ? List.of() : ahead.subList(count, ahead.size());
      inFlight.add(new InFlight(sent.index(), bytes));
      network.accept(to, append);
    }
  }
}
