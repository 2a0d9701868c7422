package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.scenario.Limits;
import java.util.concurrent.TimeUnit;

/**
 * Detects an endless event storm. The default limit applies to each virtual day, because the
 * heartbeats of an idle swarm would reach it within weeks; any other limit applies to the whole
 * run.
 */
final class EventBudget {
  private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);

  private final long maxEvents;
  private long renewalNanos;
  private long executedBefore;

  EventBudget(Limits limits) {
    this.maxEvents = limits.events();
    this.renewalNanos = limits.equals(Limits.STANDARD) ? DAY_NANOS : Long.MAX_VALUE;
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
