package dev.swarmsim.simulator.runner.verdict;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.scenario.Limits;
import java.util.concurrent.TimeUnit;

/**
 * Detects an endless event storm. The default limit applies to each virtual day, because the
 * heartbeats of an idle swarm would reach it within weeks; any other limit applies to the whole
 * run. A storm that hardly advances the clock is detected much sooner, by its events in one second.
 */
final class EventBudget {
  private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);

  /** One second may use this part of the limit: a million events of the default. */
  private static final long SECONDS_PER_LIMIT = 50;

  private static final long EVENTS_PER_MACHINE = 2_000;

  private final long maxEvents;
  private final long maxEventsPerSecond;
  private long secondEndsNanos;
  private long executedBeforeSecond;
  private long renewalNanos;
  private long executedBefore;

  EventBudget(Limits limits, int machines) {
    this.maxEventsPerSecond =
        Math.max(limits.events(), Limits.STANDARD.events()) / SECONDS_PER_LIMIT
            + machines * EVENTS_PER_MACHINE;
    this.maxEvents = limits.events();
    this.renewalNanos = limits.equals(Limits.STANDARD) ? DAY_NANOS : Long.MAX_VALUE;
  }

  long maxEventsPerSecond() {
    return maxEventsPerSecond;
  }

  /** Returns whether the present second has had too many events. */
  boolean isStorm(long nowNanos, long executed) {
    if (nowNanos >= secondEndsNanos) {
      secondEndsNanos = nowNanos + SECOND_NANOS;
      executedBeforeSecond = executed;
    }
    return executed - executedBeforeSecond > maxEventsPerSecond;
  }

  /** Returns whether the run, with so many events in total, is over its limit. */
  boolean isExceeded(long nowNanos, long executed) {
    if (nowNanos >= renewalNanos) {
      renewalNanos = nowNanos + DAY_NANOS;
      executedBefore = executed;
    }
    return executed - executedBefore > maxEvents;
  }
}
