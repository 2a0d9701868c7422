package dev.swarmsim.simulator.kubernetes;

/**
 * Rate limit for the NoExecute taints of one zone, which depends on how many nodes are NotReady.
 */
final class EvictionZone {
  /** {@code --node-eviction-rate}: 0.1 per second. */
  private static final long INTERVAL_NANOS = 10 * ModelTimers.SECOND;

  /** {@code --secondary-node-eviction-rate}: 0.01 per second. */
  private static final long DISRUPTED_INTERVAL_NANOS = 100 * ModelTimers.SECOND;

  /** {@code --unhealthy-zone-threshold}. */
  private static final int UNHEALTHY_PERCENT = 55;

  /** {@code --large-cluster-size-threshold}. */
  private static final int MAX_SMALL_ZONE = 50;

  private int size;
  private int notReady;
  private long lastTaintNanos = -DISRUPTED_INTERVAL_NANOS;

  int size() {
    return size;
  }

  void resize(int change) {
    size += change;
  }

  int notReady() {
    return notReady;
  }

  void notReady(int count) {
    notReady = count;
  }

  /** Returns whether no node of this zone gets a taint. */
  boolean isStopped() {
    return isPartlyDisrupted() && size <= MAX_SMALL_ZONE;
  }

  /** Returns the earliest time of the next taint. */
  long nextTaintNanos() {
    return lastTaintNanos + (isPartlyDisrupted() ? DISRUPTED_INTERVAL_NANOS : INTERVAL_NANOS);
  }

  /** Takes a token of the rate limit; returns false if there is none. */
  boolean tryTaint(long nowNanos) {
    if (isStopped() || nowNanos < nextTaintNanos()) {
      return false;
    }
    lastTaintNanos = nowNanos;
    return true;
  }

  /** A zone that is lost entirely is evicted at the normal rate. */
  private boolean isPartlyDisrupted() {
    return notReady > 2 && notReady < size && notReady * 100 >= size * UNHEALTHY_PERCENT;
  }
}
