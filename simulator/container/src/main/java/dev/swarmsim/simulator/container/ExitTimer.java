package dev.swarmsim.simulator.container;

import java.util.Optional;
import java.util.function.Consumer;

/** Pausable timer that triggers a container's {@link PlannedExit}, if it has one. */
final class ExitTimer {
  private static final long NEVER_NANOS = Long.MAX_VALUE / 4;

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

  /**
   * Schedules the exit of a container that is known to run at the given age.
   *
   * @param recurs whether an exit that is already overdue counts from now; otherwise it is ignored
   */
  void adopt(Optional<PlannedExit> plan, long ageNanos, boolean recurs) {
    ending = plan;
    plan.ifPresent(end -> {
      long overdue = recurs ? end.afterNanos() : NEVER_NANOS;
      runFor(end, end.afterNanos() > ageNanos ? end.afterNanos() - ageNanos : overdue);
    });
  }

  /** Reschedules the exit if the plan has changed. {@code ageNanos} is the time since the start. */
  void reschedule(Optional<PlannedExit> plan, long ageNanos) {
    if (!plan.equals(ending)) {
      timer.cancel();
      ending = plan;
      plan.ifPresent(end -> runFor(end, Math.max(0, end.afterNanos() - ageNanos)));
    }
  }

  /** Returns whether the container exits by itself at an age, or before. */
  boolean isDueBy(long ageNanos) {
    return ending.isPresent() && ending.get().afterNanos() <= ageNanos;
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
