package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.text.Durations;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Runs the periodic health check of one container.
 *
 * <p>The first probe starts one interval after the container, each later one an interval after the
 * previous probe ended. The container becomes unhealthy after {@code retries} consecutive failures.
 * During the start period, failures do not count until a probe has succeeded (Docker, {@code
 * daemon/health.go}).
 */
final class HealthProbe {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long RETRIES = 3;
  private static final int GIVEN_UP = -1;

  private final HealthCheck check;
  private final Ground ground;
  private final Behaviour.Health model;
  private final RandomGenerator dice;
  private final Listener listener;
  private final Alarm next;
  private final long startedAtNanos;
  private final long healthyAtNanos;
  private final long unhealthyAtNanos;
  private boolean sick;
  private boolean everHealthy;
  private boolean healthy;
  private long failures;

  /** Callbacks into the probed container. */
  interface Listener {
    /** Runs the check's command and returns its result. */
    HealthLog.Result finds(HealthCheck check);

    /** Called after each probe with the number of consecutive failures that count. */
    void looked(HealthLog.Entry entry, long failures);

    void healthy();

    void unhealthy();
  }

  /** Creates the probe of a container that starts now. {@link #begin} schedules it. */
  HealthProbe(
      HealthCheck check,
      Behaviour.Health model,
      Ground ground,
      RandomGenerator dice,
      Listener listener) {
    this.check = check;
    this.ground = ground;
    this.model = model;
    this.dice = dice;
    this.listener = listener;
    this.next = new Alarm(ground);
    this.startedAtNanos = ground.nowNanos();
    this.healthyAtNanos = startedAtNanos + model.healthyAfter().draw(dice);
    this.unhealthyAtNanos =
        model
            .unhealthyAfter()
            .map(after -> startedAtNanos + after.draw(dice))
            .orElse(Long.MAX_VALUE);
  }

  void begin() {
    next.after(intervalNanos(), this::probe);
  }

  void end() {
    next.cancel();
  }

  /** Sets whether every probe fails, for fault injection. */
  void sick(boolean now) {
    sick = now;
  }

  private void probe() {
    long now = ground.nowNanos();
    long takes = model.takes().draw(dice);
    long timeout = orElse(check.getTimeout(), TIMEOUT_NANOS);
    boolean flaps = model.fails() > 0 && dice.nextDouble() < model.fails();
    boolean mayBeWell = !sick && !flaps && now >= healthyAtNanos && now < unhealthyAtNanos;
    HealthLog.Result found =
        takes > timeout
            ? new HealthLog.Result(
                GIVEN_UP, "Health check exceeded timeout (" + Durations.format(timeout) + ")")
            : mayBeWell ? listener.finds(check) : new HealthLog.Result(1, "");
    next.after(Math.min(takes, timeout), () -> probed(now, found));
  }

  private void probed(long probedAtNanos, HealthLog.Result found) {
    next.after(intervalNanos(), this::probe);
    judge(probedAtNanos, found.isWell());
    listener.looked(new HealthLog.Entry(probedAtNanos, ground.nowNanos(), found), failures);
  }

  private void judge(long probedAtNanos, boolean well) {
    if (well) {
      failures = 0;
      everHealthy = true;
      if (!healthy) {
        healthy = true;
        listener.healthy();
      }
      return;
    }
    boolean forgiven = !everHealthy && probedAtNanos - startedAtNanos < check.getStartPeriod();
    if (!forgiven) {
      failures++;
    }
    if (failures >= orElse(check.getRetries(), RETRIES)) {
      healthy = false;
      listener.unhealthy();
    }
  }

  private long intervalNanos() {
    boolean young =
        !everHealthy
            && check.getStartInterval() > 0
            && ground.nowNanos() - startedAtNanos < check.getStartPeriod();
    return young ? check.getStartInterval() : orElse(check.getInterval(), INTERVAL_NANOS);
  }

  private static long orElse(long value, long fallback) {
    return value > 0 ? value : fallback;
  }
}
