package dev.swarmsim.testkit.raft;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Action;
import java.time.Duration;

/**
 * One fault of a sequence. The faults of the swarm testkit's {@code FaultSchedule} are of this
 * type.
 */
public interface TimedFault {
  /** Returns the virtual time between the end of the previous fault and this one. */
  Duration pause();

  /** Returns the fault. */
  Action action();

  /** Returns its duration in virtual time. */
  Duration length();

  /** Creates a fault of a sequence. */
  static TimedFault of(Duration pause, Action action, Duration length) {
    record Plain(Duration pause, Action action, Duration length) implements TimedFault {
      @Override
      public String toString() {
        return "after %s %s for %s"
            .formatted(
                Durations.format(pause.toNanos()), action, Durations.format(length.toNanos()));
      }
    }
    return new Plain(pause, action, length);
  }
}
