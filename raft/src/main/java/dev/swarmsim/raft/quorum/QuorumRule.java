package dev.swarmsim.raft.quorum;

/**
 * Quorum size for N voters.
 *
 * <p>{@link #MAJORITY} is Raft's rule. {@link #HALF} is the course-note formula {@code (N+1)/2}
 * with integer division, which equals the majority for odd N and is one short for even N. It exists
 * so that a simulation can show the resulting split brain.
 */
public enum QuorumRule {
  /** More than half: {@code N / 2 + 1}. Any two such sets share a voter. */
  MAJORITY {
    @Override
    public int quorum(int voters) {
      return voters / 2 + 1;
    }
  },
  /**
   * {@code (N + 1) / 2} with integer division. For even N, two disjoint halves are both quorums.
   */
  HALF {
    @Override
    public int quorum(int voters) {
      return (voters + 1) / 2;
    }
  };

  /**
   * Returns the quorum size.
   *
   * @param voters N, at least 1
   */
  public abstract int quorum(int voters);

  /** Returns how many of N voters can fail without losing the quorum. */
  public int tolerance(int voters) {
    return voters - quorum(voters);
  }
}
