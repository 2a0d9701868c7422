package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.Optional;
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

  /** The exit code in the log of a probe that timed out or could not start. */
  static final int NO_EXIT_CODE = -1;

  private final HealthCheck check;
  private final ContainerHost host;
  private final Behaviour.Health model;
  private final RandomGenerator random;
  private final Listener listener;
  private final OneShotTimer next;
  private final long startedAtNanos;
  private final long healthyAtNanos;
  private final long unhealthyAtNanos;
  private boolean failing;
  private boolean everHealthy;
  private boolean healthy;
  private long failures;
  private Optional<String> assumption = Optional.empty();

  /** Callbacks into the probed container. */
  interface Listener {
    /** Starts the check's command; empty if the scenario describes the results instead. */
    Optional<CheckProcess> start(HealthCheck check);

    /** Called after each probe with the number of consecutive failures that count. */
    void probed(HealthLog.Entry entry, long failures);

    /** Returns when the container may next change what its check reads, in virtual time. */
    long unchangedUntilNanos();

    void healthy();

    void unhealthy();
  }

  /** Creates the probe of a container that starts now. {@link #begin} schedules it. */
  HealthProbe(
      HealthCheck check,
      Behaviour.Health model,
      ContainerHost host,
      RandomGenerator random,
      Listener listener) {
    this.check = check;
    this.host = host;
    this.model = model;
    this.random = random;
    this.listener = listener;
    this.next = new OneShotTimer(host);
    this.startedAtNanos = host.nowNanos();
    this.healthyAtNanos = startedAtNanos + model.healthyAfter().draw(random);
    this.unhealthyAtNanos =
        model
            .unhealthyAfter()
            .map(after -> startedAtNanos + after.draw(random))
            .orElse(Long.MAX_VALUE);
  }

  void begin() {
    next.after(intervalNanos(), this::probe);
  }

  void end() {
    next.cancel();
  }

  /** Sets whether every probe fails, for fault injection. */
  void failing(boolean now) {
    failing = now;
  }

  private void probe() {
    long now = host.nowNanos();
    long takes = model.takes().draw(random);
    long timeout = orElse(check.getTimeout(), TIMEOUT_NANOS);
    boolean flaps = model.fails() > 0 && random.nextDouble() < model.fails();
    boolean mayPass = !failing && !flaps && now >= healthyAtNanos && now < unhealthyAtNanos;
    if (takes > timeout) {
      next.after(timeout, () -> probed(now, timedOut(timeout)));
      return;
    }
    HealthLog.Result modelled = new HealthLog.Result(mayPass ? 0 : 1, "");
    (mayPass ? listener.start(check) : Optional.<CheckProcess>empty())
        .ifPresentOrElse(
            process -> step(process, now, timeout),
            () -> {
              next.after(takes, () -> probed(now, modelled));
              markRoutine(mayPass && healthy);
            });
  }

  private void step(CheckProcess process, long probedAtNanos, long timeoutNanos) {
    Optional<HealthLog.Result> result = process.step();
    long ageNanos = host.nowNanos() - probedAtNanos;
    if (result.isPresent()) {
      assumption = process.assumption().or(() -> assumption);
      next.after(0, () -> probed(probedAtNanos, result.get()));
    } else if (process.wakesNanos() < timeoutNanos) {
      next.after(process.wakesNanos() - ageNanos, () -> step(process, probedAtNanos, timeoutNanos));
    } else {
      next.after(timeoutNanos - ageNanos, () -> probed(probedAtNanos, timedOut(timeoutNanos)));
    }
  }

  private static HealthLog.Result timedOut(long timeoutNanos) {
    return new HealthLog.Result(
        NO_EXIT_CODE, "Health check exceeded timeout (" + GoDuration.format(timeoutNanos) + ")");
  }

  /** Returns what a probe needed and the simulation lacks, if one has passed only by assumption. */
  Optional<String> assumption() {
    return assumption;
  }

  private void probed(long probedAtNanos, HealthLog.Result found) {
    next.after(intervalNanos(), this::probe);
    updateHealth(probedAtNanos, found.isWell());
    listener.probed(new HealthLog.Entry(probedAtNanos, host.nowNanos(), found), failures);
    markRoutine(found.isWell());
  }

  /** A check that passes keeps passing until something changes, unless it fails at random. */
  private void markRoutine(boolean passes) {
    if (passes && model.fails() == 0) {
      next.routineUntil(() -> Math.min(unhealthyAtNanos, listener.unchangedUntilNanos()));
    }
  }

  private void updateHealth(long probedAtNanos, boolean passed) {
    if (passed) {
      failures = 0;
      everHealthy = true;
      if (!healthy) {
        healthy = true;
        listener.healthy();
      }
      return;
    }
    boolean inStartPeriod = !everHealthy && probedAtNanos - startedAtNanos < check.getStartPeriod();
    if (!inStartPeriod) {
      failures++;
    }
    if (failures >= orElse(check.getRetries(), RETRIES)) {
      healthy = false;
      listener.unhealthy();
    }
  }

  private long intervalNanos() {
    boolean starting =
        !everHealthy
            && check.getStartInterval() > 0
            && host.nowNanos() - startedAtNanos < check.getStartPeriod();
    return starting ? check.getStartInterval() : orElse(check.getInterval(), INTERVAL_NANOS);
  }

  private static long orElse(long value, long fallback) {
    return value > 0 ? value : fallback;
  }
}
