package dev.swarmsim.raft.quorum;

/** Result of an election so far. */
public enum VoteResult {
  /** A quorum granted its votes. */
  WON,
  /** Too many votes were denied to reach a quorum. */
  LOST,
  /** Not decided yet. */
  PENDING;

  /** Combines the results of the two halves of a joint configuration (§6). */
  public VoteResult and(VoteResult other) {
    if (this == LOST || other == LOST) {
      return LOST;
    }
    return this == WON && other == WON ? WON : PENDING;
  }
}
