package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import java.util.Optional;

/**
 * Failure of a request to a {@link RaftServer}. The subclass shows whether it may have taken
 * effect.
 */
public abstract sealed class RaftException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private RaftException(String message, Throwable cause) {
    super(message, cause);
  }

  /** This member is not the leader. The request had no effect; retry on the leader. */
  public static final class NotLeader extends RaftException {
    private static final long serialVersionUID = 1L;

    private final transient Optional<Member> leader;

    NotLeader(Optional<Member> leader) {
      super(
          leader
              .map(known -> "the leader is member %s at %s".formatted(known.id(), known.address()))
              .orElse("no leader is known; retry later"),
          null);
      this.leader = leader;
    }

    /** Returns the current leader, if known. */
    public Optional<Member> leader() {
      return leader == null ? Optional.empty() : leader;
    }
  }

  /** The leader rejected the request, which had no effect. */
  public static final class Refused extends RaftException {
    private static final long serialVersionUID = 1L;

    private final Effect.Refusal reason;

    Refused(Effect.Refusal reason) {
      this(reason, words(reason));
    }

    Refused(Effect.Refusal reason, String why) {
      super("rejected: " + why, null);
      this.reason = reason;
    }

    /** Returns the reason for the rejection. */
    public Effect.Refusal reason() {
      return reason;
    }

    private static String words(Effect.Refusal reason) {
      return switch (reason) {
        case NOT_LEADER -> "this member is not the leader";
        case TRANSFERRING -> "a leadership transfer is in progress; retry later";
        case CHANGE_PENDING ->
            "an earlier membership change is still pending, or the leader is new and has not"
                + " reached enough of the remaining voters; retry later";
        case INVALID_CHANGE ->
            "the change names an unknown or ineligible member, or would leave no voter";
        case NOT_CAUGHT_UP -> "the learner has not caught up yet; retry later";
        case WOULD_LOSE_QUORUM ->
            "too few of the remaining voters are reachable for a quorum; bring members back"
                + " first";
        case TOO_MANY_UNCOMMITTED ->
            "too many uncommitted commands; retry when some have completed";
        case TOO_LARGE -> "the command exceeds the size limit of 1.5 MiB";
      };
    }
  }

  /**
   * The member lost leadership, stopped or was closed before the outcome was known. The command may
   * have been applied or may be applied later. Use a client session to retry it safely.
   */
  public static final class OutcomeUnknown extends RaftException {
    private static final long serialVersionUID = 1L;

    OutcomeUnknown(String why, Throwable cause) {
      super(why + "; the command may or may not be applied", cause);
    }
  }

  /** A leadership transfer failed. */
  public static final class NotHandedOver extends RaftException {
    private static final long serialVersionUID = 1L;

    private final Effect.TransferOutcome outcome;

    NotHandedOver(Effect.TransferOutcome outcome) {
      super("leadership transfer failed: " + words(outcome), null);
      this.outcome = outcome;
    }

    /** Returns how the transfer ended. */
    public Effect.TransferOutcome outcome() {
      return outcome;
    }

    private static String words(Effect.TransferOutcome outcome) {
      return switch (outcome) {
        case LEFT_OFFICE -> "a later term has begun";
        case STEPPED_DOWN -> "the leader stepped down before it completed";
        case TIMED_OUT -> "the target did not take over in time; the leader is unchanged";
        case CALLED_OFF -> "it was cancelled; the leader is unchanged";
      };
    }
  }

  /** The member has stopped; the request had no effect. */
  public static final class Stopped extends RaftException {
    private static final long serialVersionUID = 1L;

    Stopped(String why, Throwable cause) {
      super(why, cause);
    }
  }
}
