package dev.swarmsim.simulator.machine.net;

/**
 * Traffic counters of a network or of one link direction. A fault whose counter stays at 0 had no
 * effect.
 *
 * @param delivered flushes that arrived
 * @param stalled flushes held up by a blocked link or a host that is down
 * @param lost flushes lost in a reset or sent to a closed connection
 * @param silent connection attempts without a response
 * @param rejected connection attempts rejected by a closed port or a fault
 * @param resets connections that were reset
 * @param delayed messages with an extra delay
 */
public record NetCounters(
    long delivered,
    long stalled,
    long lost,
    long silent,
    long rejected,
    long resets,
    long delayed) {
  /** All counters at zero. */
  public static final NetCounters NONE = new NetCounters(0, 0, 0, 0, 0, 0, 0);

  /** Returns the sum of both counters. */
  public NetCounters plus(NetCounters other) {
    return new NetCounters(
        delivered + other.delivered,
        stalled + other.stalled,
        lost + other.lost,
        silent + other.silent,
        rejected + other.rejected,
        resets + other.resets,
        delayed + other.delayed);
  }

  /** Returns the increase since an earlier reading. */
  public NetCounters minus(NetCounters earlier) {
    return new NetCounters(
        delivered - earlier.delivered,
        stalled - earlier.stalled,
        lost - earlier.lost,
        silent - earlier.silent,
        rejected - earlier.rejected,
        resets - earlier.resets,
        delayed - earlier.delayed);
  }
}
