package dev.swarmsim.simulator.base.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ChangeCounterTest {

  private static final Set<WorldPart> MACHINES = Set.of(WorldPart.MACHINES);

  private final EventQueue queue = new EventQueue();
  private final ChangeCounter changes = queue.changes();
  private int computations;

  @Test
  void valueIsComputedAgainOnlyAfterAChangeThatItReads() {
    Supplier<Integer> kept = changes.keep(MACHINES, () -> ++computations);
    assertEquals(1, kept.get());

    queue.advanceTo(1_000);
    changes.report(WorldPart.OBJECTS);
    assertEquals(1, kept.get());

    changes.report(WorldPart.MACHINES);
    assertEquals(2, kept.get());
    assertEquals(2, kept.get());
  }

  @Test
  void valueExpiresWithAKeptValueThatItReads() {
    Supplier<Boolean> inner = changes.keep(MACHINES, () -> changes.hasCome(10));
    Supplier<Boolean> outer = changes.keep(MACHINES, inner);
    assertFalse(inner.get());
    assertFalse(outer.get());

    queue.advanceTo(10);

    assertTrue(outer.get());
  }

  @Test
  void expiryOutlastsTheComputationOfAnotherValue() {
    Supplier<Boolean> inner = changes.keep(MACHINES, () -> false);
    Supplier<Boolean> outer = changes.keep(MACHINES, () -> changes.hasCome(10) || inner.get());
    assertFalse(outer.get());

    queue.advanceTo(10);

    assertTrue(outer.get());
  }

  @Test
  void failedComputationIsRepeated() {
    Supplier<Integer> kept = changes.keep(MACHINES, () -> 6 / computations++);

    assertThrows(ArithmeticException.class, kept::get);
    assertEquals(6, kept.get());
  }

  @Test
  void valueFollowsAClockThatDriftsAndJumps() {
    var clock = new LocalClock(queue);
    Supplier<Boolean> kept = changes.keep(MACHINES, () -> clock.hasWallTimeCome(1_000));
    assertFalse(kept.get());

    clock.drift(1_000_000);
    queue.advanceTo(499);
    assertFalse(kept.get());
    queue.advanceTo(500);
    assertTrue(kept.get());

    clock.jump(-1);
    assertFalse(kept.get());
  }

  @Test
  void clockThatNearlyStandsHasNotReachedNextYear() {
    var clock = new LocalClock(queue);
    clock.drift(-999_999);

    assertFalse(clock.hasCome(TimeUnit.DAYS.toNanos(365)));
  }
}
