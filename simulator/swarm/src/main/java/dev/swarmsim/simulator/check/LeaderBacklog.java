package dev.swarmsim.simulator.check;

/**
 * Tracks when a leader last had no pending writes. It commits one transaction at a time, so if each
 * takes seconds, as on a lossy network, a decision may be queued for minutes.
 */
final class LeaderBacklog {
  private static final long NEVER = -1;

  private long writtenNanos = NEVER;
  private long idleNanos = NEVER;

  /**
   * Records a leader step. A queued write is proposed as soon as the previous one is applied, so
   * any gap means that the queue was empty.
   */
  void stepped(MemberStep step) {
    if (writtenNanos != NEVER && step.timeNanos() > writtenNanos) {
      idleNanos = step.timeNanos();
    }
    boolean written = step.raft().appliedIndex() == step.raft().log().lastIndex();
    writtenNanos = written ? step.timeNanos() : NEVER;
  }

  /** Returns whether the leader was idle at or after the given time. */
  boolean emptySince(long timeNanos) {
    return idleNanos >= timeNanos;
  }
}
