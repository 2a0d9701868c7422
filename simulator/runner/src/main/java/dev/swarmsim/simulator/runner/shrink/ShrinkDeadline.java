package dev.swarmsim.simulator.runner.shrink;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A wall-clock deadline that can also be cancelled.
 *
 * @param nanoClock a real clock, in nanoseconds; only differences count
 * @param deadlineNanos when time is up, on that clock
 * @param stopped whether cancellation was requested
 */
public record ShrinkDeadline(LongSupplier nanoClock, long deadlineNanos, BooleanSupplier stopped) {

  /** Returns a limit that expires {@code wallNanos} from now. */
  public static ShrinkDeadline after(
      LongSupplier nanoClock, long wallNanos, BooleanSupplier stopped) {
    return new ShrinkDeadline(nanoClock, nanoClock.getAsLong() + wallNanos, stopped);
  }

  /** Returns whether the deadline has passed or cancellation was requested. */
  public boolean reached() {
    return stopped.getAsBoolean() || nanoClock.getAsLong() - deadlineNanos >= 0;
  }
}
