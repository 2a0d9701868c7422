package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Restarts a daemon's swarm component (manager and agent) after a fatal error, while the daemon and
 * its containers keep running (moby, {@code daemon/cluster/noderunner.go}).
 *
 * <p>The delay starts at 200 ms and doubles up to 30 s; a successful start does not reset it. A
 * component that fails before it has ever been ready is not restarted.
 *
 * <p>The error is shown until the restart, where Docker shows it until the node is ready again.
 */
final class SwarmSupervisor {
  private static final long FIRST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final SimProcess process;
  private final Runnable start;
  private Optional<String> error = Optional.empty();
  private long delayNanos = FIRST_DELAY_NANOS;
  private boolean wasReady;
  private int failures;

  SwarmSupervisor(SimProcess process, Runnable start) {
    this.process = process;
    this.start = start;
  }

  /** Returns the error that stopped the component; empty once it has been restarted. */
  Optional<String> error() {
    return error;
  }

  /** Records a failure and schedules the restart. */
  void failed(String reason, boolean ready) {
    setError(Optional.of(reason));
    wasReady |= ready;
    int failure = ++failures;
    if (wasReady) {
      process.after(
          delayNanos,
          () -> {
            if (failure == failures) {
              restart();
            }
          });
      delayNanos = Math.min(2 * delayNanos, MAX_DELAY_NANOS);
    }
  }

  /** Restarts the component now, if it has failed. */
  void restart() {
    if (error.isPresent()) {
      setError(Optional.empty());
      start.run();
    }
  }

  /** Clears the error and the backoff when the node leaves its swarm. */
  void reset() {
    setError(Optional.empty());
    delayNanos = FIRST_DELAY_NANOS;
    wasReady = false;
  }

  private void setError(Optional<String> now) {
    error = now;
    process.changes().report(WorldPart.MACHINES);
  }
}
