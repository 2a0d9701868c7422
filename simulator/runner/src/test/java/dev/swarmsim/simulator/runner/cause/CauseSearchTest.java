package dev.swarmsim.simulator.runner.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.runner.shrink.DirectExecutor;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.shrink.ShrinkDeadline;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CauseSearchTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Failure FAILURE = Failure.of("always log-matching", 100 * SECOND, "m1: 3");

  /** Until that time, every second seed passes. */
  private static ReseededRun luckyUntil(long timeNanos) {
    return reroll ->
        reroll.atNanos() < timeNanos && reroll.salt() % 2 == 0
            ? Optional.empty()
            : Optional.of(Failure.of("always log-matching", 101 * SECOND, "m2: 7"));
  }

  private static CauseSearch causes(ReseededRun rerolled, OrderedExecutor workers) {
    return new CauseSearch(rerolled, FAILURE, workers, 10, 20);
  }

  @Test
  void decisiveTimeIsFoundToAThousandthOfTheRun() {
    long timeNanos = 61_234_567_890L;

    Cause cause = causes(luckyUntil(timeNanos), DirectExecutor.workers()).find();

    assertTrue(cause.inevitableNanos() >= timeNanos);
    assertTrue(cause.inevitableNanos() <= timeNanos + SECOND / 10);
    assertTrue(cause.lastAvoidableNanos().getAsLong() < timeNanos);
    assertTrue(cause.finished());
  }

  @Test
  void chartShowsTheFailureRateBeforeAndAfter() {
    Cause cause = causes(luckyUntil(60 * SECOND), DirectExecutor.workers()).find();

    assertTrue(cause.points().size() >= 20, () -> cause.points().size() + " points");
    for (CauseSample point : cause.points()) {
      assertEquals(
          point.timeNanos() < 60 * SECOND ? (point.runs() + 1) / 2 : point.runs(), point.failed());
    }
    assertEquals(100 * SECOND, cause.points().getLast().timeNanos());
  }

  @Test
  void failureUnderAllSeedsIsInevitableFromTheStart() {
    Cause cause = causes(luckyUntil(0), DirectExecutor.workers()).find();

    assertEquals(0, cause.inevitableNanos());
    assertEquals(OptionalLong.empty(), cause.lastAvoidableNanos());
  }

  @Test
  void anotherFailureIsCountedApart() {
    ReseededRun other =
        reroll ->
            reroll.atNanos() < 50 * SECOND && reroll.salt() == 1
                ? Optional.of(Failure.of("always one-leader-per-term", 5, ""))
                : Optional.of(FAILURE);

    CauseSample first = causes(other, DirectExecutor.workers()).find().points().getFirst();

    assertEquals(new CauseSample(0, 3, 2, 1), first);
    assertFalse(first.inevitable());
  }

  @Test
  void laterPassingTimeIsNotOverlooked() {
    ReseededRun twice =
        reroll ->
            (reroll.atNanos() < 20 * SECOND
                        || (reroll.atNanos() > 70 * SECOND && reroll.atNanos() < 80 * SECOND))
                    && reroll.salt() == 3
                ? Optional.empty()
                : Optional.of(FAILURE);

    Cause cause = causes(twice, DirectExecutor.workers()).find();

    assertTrue(cause.inevitableNanos() >= 80 * SECOND, () -> cause.inevitableNanos() + " ns");
    assertTrue(cause.inevitableNanos() <= 81 * SECOND, () -> cause.inevitableNanos() + " ns");
  }

  @Test
  void tooFewRunsDoNotProveInevitability() {
    var workers =
        new OrderedExecutor(new DirectExecutor(), 1, ShrinkDeadline.after(() -> 1, 0, () -> false));

    Cause cause = causes(luckyUntil(0), workers).find();

    assertFalse(cause.finished());
    assertEquals(OptionalLong.empty(), cause.lastAvoidableNanos());
    assertEquals(FAILURE.timeNanos(), cause.inevitableNanos());
  }

  @Test
  void timeoutReportsThePartialResult() {
    var now = new AtomicLong();
    var workers =
        new OrderedExecutor(
            new DirectExecutor(), 1, ShrinkDeadline.after(now::get, 30, () -> false));
    ReseededRun slow =
        reroll -> {
          now.incrementAndGet();
          return luckyUntil(60 * SECOND).run(reroll);
        };

    Cause cause = causes(slow, workers).find();

    assertFalse(cause.finished());
    assertTrue(cause.runs() <= 30);
    assertTrue(cause.inevitableNanos() >= 60 * SECOND);
  }

  @Test
  void onlyTheTwoTimesOfTheResultGetAllRuns() {
    Cause cause = causes(luckyUntil(60 * SECOND), DirectExecutor.workers()).find();

    assertEquals(
        List.of(cause.lastAvoidableNanos().getAsLong(), cause.inevitableNanos(), 100 * SECOND),
        cause.points().stream()
            .filter(point -> point.runs() == 10)
            .map(CauseSample::timeNanos)
            .toList());
    assertTrue(cause.runs() < 80, () -> cause.runs() + " runs");
  }

  @Test
  void escapeThatOnlyTheLastRunFindsMovesTheSearchOn() {
    ReseededRun rare =
        reroll ->
            reroll.atNanos() < 30 * SECOND && reroll.salt() == 10
                ? Optional.empty()
                : Optional.of(FAILURE);

    Cause cause = causes(rare, DirectExecutor.workers()).find();

    assertEquals(30, cause.inevitableNanos() / SECOND);
  }
}
