package dev.swarmsim.raft;

/**
 * Detects a follower whose clock runs faster than the leader's, from the clock readings in its
 * heartbeat replies. Reports only certain drift: network delay never causes a false positive.
 */
final class ClockDriftDetector {
  /** Number of replies in one measurement window. */
  private static final int SPAN = 64;

  private long sentNanos;
  private long clockNanos;
  private int samples;

  /**
   * Records a clock reading and checks it for drift.
   *
   * @param sent when the heartbeat was sent, on the leader's clock
   * @param received when the reply arrived, on the leader's clock
   * @param clock the follower's clock reading in the reply
   * @param perMille allowed drift
   * @return whether the follower's clock advanced more than the drift allows. A restarted follower
   *     can look the same; the leader then gives up its lease unnecessarily, which is safe
   */
  boolean runsFast(long sent, long received, long clock, int perMille) {
    if (samples == 0) {
      sentNanos = sent;
      clockNanos = clock;
      samples = 1;
      return false;
    }
    long longest = received - sentNanos;
    boolean fast = clock - clockNanos > longest / 1000 * perMille + longest;
    samples = fast || samples == SPAN ? 0 : samples + 1;
    return fast;
  }
}
