package dev.swarmsim.simulator.container;

import java.util.Optional;
import java.util.function.Consumer;

/** Pausable timer that triggers a container's {@link PlannedExit}, if it has one. */
final class ExitTimer {
  private final ContainerHost host;
  private final OneShotTimer timer;
  private final Consumer<PlannedExit> onExit;
  private Optional<PlannedExit> ending = Optional.empty();

  /** Time of the exit; while paused, the remaining duration. */
  private long dueNanos;

  ExitTimer(ContainerHost host, OneShotTimer timer, Consumer<PlannedExit> onExit) {
    this.host = host;
    this.timer = timer;
    this.onExit = onExit;
  }

  /** Schedules the exit of a container that has just started. */
  void begin(Optional<PlannedExit> plan) {
    ending = plan;
    plan.ifPresent(end -> runFor(end, end.afterNanos()));
  }

  /** Reschedules the exit if the plan has changed. {@code ageNanos} is the time since the start. */
  void reschedule(Optional<PlannedExit> plan, long ageNanos) {
    if (!plan.equals(ending)) {
      timer.cancel();
      ending = plan;
      plan.ifPresent(end -> runFor(end, Math.max(0, end.afterNanos() - ageNanos)));
    }
  }

  private void runFor(PlannedExit end, long nanos) {
    dueNanos = host.nowNanos() + nanos;
    timer.after(nanos, () -> onExit.accept(end));
  }

  void pause() {
    dueNanos -= host.nowNanos();
    timer.cancel();
  }

  void resume() {
    ending.ifPresent(end -> runFor(end, dueNanos));
  }
}
