package dev.swarmsim.simulator.base.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/**
 * A machine's clock equals virtual time until a fault changes it, and only its dates can go back.
 */
final class LocalClockTest {
  private static final long SECOND = 1_000_000_000L;

  private final EventQueue queue = new EventQueue();
  private final LocalClock clock = new LocalClock(queue);

  @Test
  void defaultClockHasNoError() {
    queue.advanceTo(7 * SECOND + 3);

    assertEquals(7 * SECOND + 3, clock.nowNanos());
    assertEquals(99, clock.virtualAt(99));
  }

  @Test
  void fastClockIsAheadByItsDrift() {
    queue.advanceTo(SECOND);
    clock.drift(200);
    queue.advanceTo(1001 * SECOND);

    assertEquals(200_000_000, clock.offsetNanos());
  }

  @Test
  void jumpMovesDatesButNoTimer() {
    queue.advanceTo(10 * SECOND);
    clock.jump(-30 * SECOND);
    queue.advanceTo(12 * SECOND);

    assertEquals(-18 * SECOND, clock.wallNanos());
    assertEquals(12 * SECOND, clock.nowNanos());
    assertEquals(15 * SECOND, clock.virtualAt(15 * SECOND));
  }

  @Test
  void jumpsAndDriftAddUp() {
    clock.drift(100_000);
    clock.jump(-3 * SECOND);
    clock.jump(5 * SECOND);
    queue.advanceTo(10 * SECOND);

    assertEquals(3 * SECOND, clock.offsetNanos());
    assertEquals(11 * SECOND, clock.nowNanos());
  }

  @Test
  void localDeadlineIsNotDueEarly() {
    for (long ppm : new long[] {-100_000, -37, 1, 200, 100_000}) {
      clock.drift(ppm);
      for (long ahead : new long[] {1, 999, SECOND + 1, 3600 * SECOND + 7}) {
        long local = clock.nowNanos() + ahead;
        long virtual = clock.virtualAt(local);

        assertTrue(virtual > queue.nowNanos());
        queue.advanceTo(virtual - 1);
        assertTrue(clock.nowNanos() < local, ppm + " " + ahead);
        queue.advanceTo(virtual);
        assertTrue(clock.nowNanos() >= local, ppm + " " + ahead);
      }
    }
  }
}
