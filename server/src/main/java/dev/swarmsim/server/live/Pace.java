package dev.swarmsim.server.live;

/**
 * Linear mapping from real time to virtual time. Immutable: a speed change returns a new mapping
 * that continues from the current virtual time.
 *
 * @param speed virtual seconds per real second, from 0 (paused) to {@link #MAX_SPEED}
 * @param realNanos reference value of the real clock
 * @param virtualNanos virtual time at that reference
 */
record Pace(double speed, long realNanos, long virtualNanos) {
  /** Maximum virtual seconds per real second. */
  static final double MAX_SPEED = 10_000;

  Pace {
    if (!(speed >= 0 && speed <= MAX_SPEED)) {
      throw new IllegalArgumentException(
          "a speed is a number from 0 to %s, not %s".formatted((long) MAX_SPEED, speed));
    }
  }

  /** Returns the virtual time for a value of the real clock. */
  long virtualAt(long nowNanos) {
    return virtualNanos + (long) ((nowNanos - realNanos) * speed);
  }

  /** Returns the real nanoseconds until a virtual time; {@link Long#MAX_VALUE} while paused. */
  long realUntil(long targetVirtualNanos, long nowNanos) {
    if (targetVirtualNanos == Long.MAX_VALUE || speed == 0) {
      return Long.MAX_VALUE;
    }
    double left = (targetVirtualNanos - virtualAt(nowNanos)) / speed;
    return Math.max(0, (long) Math.min(left, Long.MAX_VALUE / 2.0));
  }

  /** Returns a mapping that continues at another speed. */
  Pace changed(double otherSpeed, long nowNanos) {
    return new Pace(otherSpeed, nowNanos, virtualAt(nowNanos));
  }

  /** Returns a mapping that continues at the same speed from the given virtual time. */
  Pace from(long reachedVirtualNanos, long nowNanos) {
    return new Pace(speed, nowNanos, reachedVirtualNanos);
  }
}
