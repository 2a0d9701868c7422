package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.time.LocalClock;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Skips the quiet parts of a period.
 *
 * <p>Heartbeats, their timeouts, retries and passing health checks are routine events, and all
 * others are due. The swarm is quiet once it has been played for longer than its timeouts with only
 * routine events and without a commit. The clocks then jump to just before the next due event, and
 * routine events keep their distance. A timer that is not marked as routine is due, so it can make
 * a skip slow but not wrong.
 */
public final class QuietTime {
  /** Not a divisor of any heartbeat period, or each poll could meet a message in flight. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1_037);

  /** Covers the timeouts of connections and dispatcher sessions. */
  private static final long MIN_CALM_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A new leader waits for six heartbeat periods. */
  private static final int CALM_HEARTBEATS = 7;

  private static final int CALM_ELECTIONS = 4;

  /** Votes can split many times. */
  private static final int CALM_ELECTIONS_WITHOUT_LEADER = 100;

  private final SimWorld world;
  private final long endNanos;

  private long skippedNanos;

  private QuietTime(SimWorld world, long endNanos) {
    this.world = world;
    this.endNanos = endNanos;
  }

  /**
   * Skips the quiet time from now on. It makes the queue's time jump, so no caller may pace the
   * world.
   *
   * @param endNanos the virtual time at which to stop
   * @param done receives the nanoseconds that were skipped, at that time
   */
  public static void skipUntil(SimWorld world, long endNanos, LongConsumer done) {
    var skip = new QuietTime(world, endNanos);
    world.queue().at(endNanos, () -> done.accept(skip.skippedNanos));
    skip.later(world.nowNanos(), skip::awaitCalm);
  }

  /** Polls are routine, so that overlapping periods do not limit each other. */
  private void later(long afterNanos, Runnable poll) {
    if (afterNanos < endNanos - POLL_NANOS) {
      world.queue().at(afterNanos + POLL_NANOS, poll).routine();
    }
  }

  private void awaitCalm() {
    long limitNanos = limitNanos();
    long calmNanos = Math.max(world.nowNanos() + calmNanos(), world.queue().routineDoneNanos());
    if (limitNanos <= calmNanos) {
      later(Math.max(limitNanos, world.nowNanos()), this::awaitCalm);
    } else {
      long changes = world.events().changes();
      later(calmNanos, () -> jump(changes, limitNanos));
    }
  }

  private void jump(long changes, long knownLimitNanos) {
    long now = world.nowNanos();
    if (changes != world.events().changes() || now >= knownLimitNanos) {
      awaitCalm();
      return;
    }
    long nanos = limitNanos() - POLL_NANOS - now;
    if (nanos <= 0) {
      // A message is in flight.
      later(now, () -> jump(changes, knownLimitNanos));
      return;
    }
    world.infrastructure().skip(nanos);
    world.events().skipped(now);
    skippedNanos += nanos;
    later(world.nowNanos() + POLL_NANOS, this::awaitCalm);
  }

  private long limitNanos() {
    return Math.min(world.queue().skipLimitNanos(), nextValidityChangeNanos());
  }

  /** A certificate becomes valid or expires without an event, and on each clock at another time. */
  private long nextValidityChangeNanos() {
    var bounds = new TreeSet<Long>();
    for (Machine machine : world.machines().all()) {
      machine
          .certificate()
          .ifPresent(held -> bounds.addAll(List.of(held.notBeforeNanos(), held.notAfterNanos())));
    }
    long nextNanos = Long.MAX_VALUE;
    for (String name : world.names()) {
      LocalClock clock = world.network().clock(name);
      Long bound = bounds.higher(clock.wallNanos());
      if (bound != null) {
        nextNanos =
            Math.min(nextNanos, clock.virtualAt(clock.nowNanos() + bound - clock.wallNanos()));
      }
    }
    return nextNanos;
  }

  private long calmNanos() {
    RaftConfig raft = world.settings().raft();
    long heartbeatNanos =
        world
            .leader()
            .flatMap(world::objects)
            .flatMap(StoreView::cluster)
            .map(Defaults::heartbeatPeriodNanos)
            .orElse(Defaults.HEARTBEAT_PERIOD_NANOS);
    int elections = world.leader().isPresent() ? CALM_ELECTIONS : CALM_ELECTIONS_WITHOUT_LEADER;
    return MIN_CALM_NANOS
        + CALM_HEARTBEATS * heartbeatNanos
        + elections * raft.tickNanos() * raft.electionTicks();
  }
}
