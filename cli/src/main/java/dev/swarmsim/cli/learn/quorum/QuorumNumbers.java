package dev.swarmsim.cli.learn.quorum;

import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.Locale;

/**
 * Quorum size and fault tolerance of a group of managers.
 *
 * @param managers N
 * @param majority the quorum size: ⌊N/2⌋+1
 * @param tolerance how many may fail: N minus the majority
 * @param quotedQuorum the often-quoted (N+1)/2 in integers
 * @param quotedTolerance the often-quoted (N−1)/2 in integers
 */
public record QuorumNumbers(
    int managers, int majority, int tolerance, int quotedQuorum, int quotedTolerance) {

  /** Computes the numbers for N managers. */
  public static QuorumNumbers of(int managers) {
    return new QuorumNumbers(
        managers,
        QuorumRule.MAJORITY.quorum(managers),
        QuorumRule.MAJORITY.tolerance(managers),
        QuorumRule.HALF.quorum(managers),
        (managers - 1) / 2);
  }

  /** Returns whether the often-quoted formula gives a majority. */
  public boolean quoteIsRight() {
    return quotedQuorum == majority;
  }

  /** Returns the calculation as text: {@code 3/2 rounded down, + 1 = 2}. */
  public String sum() {
    return String.format(
        Locale.ROOT,
        "%d/2%s + 1 = %d",
        managers,
        managers % 2 == 0 ? "" : " rounded down,",
        majority);
  }
}
