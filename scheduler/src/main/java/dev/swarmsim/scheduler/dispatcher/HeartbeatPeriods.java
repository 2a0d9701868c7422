package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Picks the time until a node's next heartbeat, uniformly from the cluster's period ± 0.5 s. The
 * jitter keeps nodes that joined together from sending in lockstep. A change to the cluster spec
 * applies from the next heartbeat. Unlike in SwarmKit, the result is at least 1 ms.
 */
final class HeartbeatPeriods {
  /** Maximum jitter in either direction. */
  static final long EPSILON_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final StoreView view;
  private final RandomGenerator random;

  HeartbeatPeriods(StoreView view, RandomGenerator random) {
    this.view = view;
    this.random = random;
  }

  long draw() {
    long period =
        view.cluster()
            .map(Defaults::heartbeatPeriodNanos)
            .filter(nanos -> nanos > 0)
            .orElse(Defaults.HEARTBEAT_PERIOD_NANOS);
    long offset = random.nextLong(-EPSILON_NANOS, EPSILON_NANOS + 1);
    return Math.max(SHORTEST_NANOS, period + offset);
  }
}
