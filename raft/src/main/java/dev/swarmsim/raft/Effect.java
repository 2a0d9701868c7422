package dev.swarmsim.raft;

import java.util.List;
import java.util.Optional;

/**
 * Output of a {@link RaftNode}: an action that its host must perform. The host may defer effects,
 * as long as effects of the same kind stay in order.
 *
 * <p>Each {@link Persist} has a number, and each {@link Send} names the write that it depends on. A
 * host can therefore sync in batches on another thread and still never send a vote before it is
 * durable.
 */
public sealed interface Effect {
  /**
   * Writes to the log. Writes are numbered consecutively from 1 and performed in order. The host
   * confirms them with {@link Input.Persisted}, which may cover several writes.
   *
   * @param hardState term, vote and commit hint, if they changed
   * @param snapshot replaces the log up to and including its last entry; later entries are kept
   *     only if the log matches the snapshot at that entry
   * @param entries entries to append; they replace all entries at or after the first one's index
   * @param sync whether the write must be synced before it is confirmed; otherwise it may be
   *     deferred until the next synced write
   */
  record Persist(
      long number,
      Optional<HardState> hardState,
      Optional<Snapshot> snapshot,
      List<Entry> entries,
      boolean sync)
      implements Effect {
    public Persist {
      entries = List.copyOf(entries);
    }
  }

  /**
   * Sends a message, which may be lost.
   *
   * @param afterPersist number of the {@link Persist} that must be durable first; 0 for none
   */
  record Send(MemberId to, Message message, long afterPersist) implements Effect {}

  /** Passes committed entries to the application, each exactly once and in order. */
  record Apply(List<Entry> entries) implements Effect {
    public Apply {
      entries = List.copyOf(entries);
    }
  }

  /** Replaces the application's state. */
  record Restore(Snapshot snapshot) implements Effect {}

  /**
   * Proposals or a membership change were appended to the leader's log. They are not committed yet.
   *
   * <p>For a joint change that ends automatically, the position is that of the entry that ends the
   * joint configuration. If leadership is lost before then, the change is neither accepted nor
   * rejected, and its outcome is unknown.
   *
   * @param request number of the first request; the rest are numbered consecutively
   * @param position position of the first entry; the rest follow without gaps in the same term
   * @param count number of requests, at least 1
   */
  record Accepted(long request, LogPosition position, int count) implements Effect {
    /** Accepts a single request. */
    public Accepted(long request, LogPosition position) {
      this(request, position, 1);
    }
  }

  /**
   * Proposals or another request were rejected.
   *
   * @param request number of the first request; the rest are numbered consecutively
   * @param count number of requests, at least 1
   */
  record Refused(long request, Refusal refusal, int count) implements Effect {
    /** Rejects a single request. */
    public Refused(long request, Refusal refusal) {
      this(request, refusal, 1);
    }
  }

  /**
   * A read can be served: the application has received everything that was committed when the read
   * was requested.
   *
   * @param index the last entry that the result must reflect; it is already applied
   */
  record ReadReady(long request, long index) implements Effect {}

  /** A leadership transfer has ended. */
  record TransferEnded(long request, TransferOutcome outcome) implements Effect {}

  /** This member's role, term or known leader changed. */
  record RoleChanged(Role role, long term, Optional<MemberId> leader) implements Effect {}

  /** A configuration took effect: it was appended, or a truncation restored an earlier one. */
  record MembershipChanged(Configuration configuration) implements Effect {}

  /** The roles of a member. */
  enum Role {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
  }

  /** Outcome of a leadership transfer. */
  enum TransferOutcome {
    /**
     * A later term has begun, normally with the target's election, and this member no longer leads.
     */
    LEFT_OFFICE,
    /** This member stepped down because it lost its quorum or is no longer a voter. */
    STEPPED_DOWN,
    /** The target did not take over within E ticks; this member is still the leader. */
    TIMED_OUT,
    /**
     * Cancelled by another request or because the target is no longer a voter; this member still
     * leads.
     */
    CALLED_OFF
  }

  /** Reason for rejecting a request. */
  enum Refusal {
    /** This member is not the leader or, for a read, has no leader or has lost it. */
    NOT_LEADER,
    /** A leadership transfer is in progress. */
    TRANSFERRING,
    /**
     * An earlier membership change is not committed yet, no entry of this term is committed yet, or
     * a new leader has not yet reached enough of the remaining voters.
     */
    CHANGE_PENDING,
    /** The change names an unknown member or would leave no voter. */
    INVALID_CHANGE,
    /** The learner lacks entries that were committed when the last heartbeats were sent. */
    NOT_CAUGHT_UP,
    /** Too few of the remaining voters were recently active to form a quorum. */
    WOULD_LOSE_QUORUM,
    /**
     * The uncommitted entries would exceed {@link RaftConfig#maxUncommittedBytes}, or the log of a
     * server is full. Retry later.
     */
    TOO_MANY_UNCOMMITTED,
    /** The command is larger than {@link RaftNode#MAX_COMMAND_BYTES}. */
    TOO_LARGE
  }
}
