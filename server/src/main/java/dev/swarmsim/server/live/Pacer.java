package dev.swarmsim.server.live;

import java.util.function.LongSupplier;

/**
 * Decides which virtual time is due, from the real clock and the speed. It runs no events. Any
 * thread may read it; the world's thread changes it.
 */
final class Pacer {
  private final LongSupplier virtualClock;
  private volatile LongSupplier realClock = () -> 0;
  private volatile Pace pace;
  private volatile double speedBeforePause;

  Pacer(LongSupplier virtualClock, double speed) {
    this.virtualClock = virtualClock;
    this.pace = new Pace(speed, 0, virtualClock.getAsLong());
    this.speedBeforePause = speed > 0 ? speed : 1;
  }

  /** Begins to follow a real clock, in nanoseconds. */
  void follow(LongSupplier clock) {
    realClock = clock;
    rebase();
  }

  /** Continues from the world's present time, and drops any lag or lead. */
  void rebase() {
    pace = pace.from(virtualClock.getAsLong(), realNanos());
  }

  /** Sets the speed; 0 pauses the world. */
  void change(double speed) {
    double before = pace.speed();
    long real = realNanos();
    Pace other = pace.changed(speed, real);
    // Drop the lag on pause, or the paused world would keep catching up.
    pace = speed == 0 ? other.from(virtualClock.getAsLong(), real) : other;
    speedBeforePause = before > 0 ? before : speedBeforePause;
  }

  double speed() {
    return pace.speed();
  }

  boolean isPaused() {
    return pace.speed() == 0;
  }

  double speedBeforePause() {
    return speedBeforePause;
  }

  long realNanos() {
    return realClock.getAsLong();
  }

  /** Returns the virtual time that the world should have reached. */
  long dueNanos() {
    return pace.virtualAt(realNanos());
  }

  /** Returns the real nanoseconds until a virtual time; {@link Long#MAX_VALUE} while paused. */
  long realUntil(long virtualNanos) {
    return pace.realUntil(virtualNanos, realNanos());
  }
}
