package dev.swarmsim.simulator.container;

import java.util.Optional;
import java.util.function.Consumer;

/** Pausable timer that triggers a container's {@link Ending}, if it has one. */
final class Countdown {
  private final Ground ground;
  private final Alarm alarm;
  private final Consumer<Ending> over;
  private Optional<Ending> ending = Optional.empty();

  /** Time of the exit; while paused, the remaining duration. */
  private long dueNanos;

  Countdown(Ground ground, Alarm alarm, Consumer<Ending> over) {
    this.ground = ground;
    this.alarm = alarm;
    this.over = over;
  }

  /** Schedules the exit of a container that has just started. */
  void begin(Optional<Ending> known) {
    ending = known;
    known.ifPresent(end -> runFor(end, end.afterNanos()));
  }

  /** Reschedules the exit if the plan has changed. {@code ageNanos} is the time since the start. */
  void correct(Optional<Ending> known, long ageNanos) {
    if (!known.equals(ending)) {
      alarm.cancel();
      ending = known;
      known.ifPresent(end -> runFor(end, Math.max(0, end.afterNanos() - ageNanos)));
    }
  }

  private void runFor(Ending end, long nanos) {
    dueNanos = ground.nowNanos() + nanos;
    alarm.after(nanos, () -> over.accept(end));
  }

  void standStill() {
    dueNanos -= ground.nowNanos();
    alarm.cancel();
  }

  void goOn() {
    ending.ifPresent(end -> runFor(end, dueNanos));
  }
}
