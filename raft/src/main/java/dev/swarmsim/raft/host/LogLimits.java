package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.FollowerStatus;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a member's log within {@code logCacheBytes} in the heap and {@code maxLogBytes} in all. It
 * evicts what it can, and otherwise lets no more commands in.
 */
final class LogLimits {
  /**
   * How much of the log stays in the heap while no follower needs it. The garbage collector copies
   * what stays, which costs a fifth of the throughput of large commands with a full cache.
   */
  static final long SPARE_BYTES = 16 << 20;

  private final RaftServerOptions options;
  private final RaftNode raft;
  private final boolean durable;
  private final StateMachineDriver application;
  private final MemberEvents events;

  LogLimits(
      RaftServerOptions options,
      RaftNode raft,
      boolean durable,
      StateMachineDriver application,
      MemberEvents events) {
    this.options = options;
    this.raft = raft;
    this.durable = durable;
    this.application = application;
    this.events = events;
  }

  /** Evicts entries that no follower needs, and any from a full cache. Call it between steps. */
  void evict() {
    if (raft.cachedBytes() <= Math.min(SPARE_BYTES, options.logCacheBytes())) {
      return;
    }
    long stored = durable ? Long.MAX_VALUE : raft.log().snapshotPosition().index();
    raft.evict(options.logCacheBytes(), stored);
    if (raft.firstCachedIndex() <= stored) {
      long unneeded = stored;
      for (FollowerStatus follower : raft.followers()) {
        unneeded = Math.min(unneeded, follower.match());
      }
      raft.evict(SPARE_BYTES, unneeded);
    }
  }

  /**
   * Fails a leader's proposals from the first that finds no room, and returns the other requests.
   */
  List<Request> admit(List<Request> batch) {
    long inCache = options.logCacheBytes() - raft.unappliedBytes();
    long inLog = options.maxLogBytes() - raft.unappliedBytes() - application.logBytes();
    long room = Math.min(inCache, inLog);
    int fitting = 0;
    // A command may exceed the room that is left, or a large one could wait for ever.
    while (fitting < batch.size() && room > 0) {
      room -= bytes(batch.get(fitting++));
    }
    if (fitting == batch.size()) {
      return batch;
    }
    var admitted = new ArrayList<>(batch.subList(0, fitting));
    for (Request request : batch.subList(fitting, batch.size())) {
      if (bytes(request) > 0) {
        request.fail(rejection(inLog <= inCache));
      } else {
        admitted.add(request);
      }
    }
    return admitted;
  }

  /** Returns what a request adds to the log; 0 for one that a full log does not reject. */
  private static long bytes(Request request) {
    return switch (request) {
      case Request.Propose proposal -> (long) RaftNode.ENTRY_HEAP_BYTES + proposal.command().size();
      case Request.Upgraded(var proposal) -> bytes(proposal);
      case Request.Place place -> 0;
      case Request.Read read -> 0;
      case Request.Transfer transfer -> 0;
    };
  }

  private RaftException rejection(boolean logFull) {
    if (logFull) {
      events.logFull();
    }
    return new RaftException.Refused(
        Effect.Refusal.TOO_MANY_UNCOMMITTED,
        logFull
            ? "the log has reached maxLogBytes; retry when a snapshot is complete"
            : "the commands in progress fill logCacheBytes; retry when some have completed");
  }

  /**
   * Returns whether a follower takes an append; the leader repeats one that is dropped. Only
   * committed entries count, because no snapshot can free the others. A state machine with its own
   * disk may be ahead of the recovered commit index; it has no snapshot until an append raises
   * that.
   */
  boolean admits(Message.AppendRequest append) {
    // A rejection would only make the leader send the dropped entries again.
    boolean beyond = append.previous().index() > raft.log().lastIndex();
    boolean full =
        (beyond || !append.entries().isEmpty())
            && application.logBytes() >= options.maxLogBytes()
            && raft.commitIndex() >= application.storedIndex();
    if (full) {
      events.logFull();
    }
    return !full;
  }
}
