package dev.swarmsim.server.session;

import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.record.Tape;
import java.util.List;
import java.util.Optional;

/**
 * Result of replaying a session and comparing it with its recording.
 *
 * @param calls number of replayed requests
 * @param answers number of compared responses
 * @param reached position at which the replay ended
 * @param beganNanos start time of the world, in virtual nanoseconds
 * @param parted range in which the events diverged from the recording; empty if they did not
 * @param otherAnswers a message for each response that differs
 * @param failure message of the error that stopped the world; empty if there was none
 * @param breaches check violations, at most 100
 * @param tape events of the replay
 */
public record Replayed(
    long calls,
    long answers,
    Mark reached,
    long beganNanos,
    Optional<Stretch> parted,
    List<String> otherAnswers,
    String failure,
    List<Violation> breaches,
    Tape tape) {
  public Replayed {
    otherAnswers = List.copyOf(otherAnswers);
    breaches = List.copyOf(breaches);
  }

  /** Returns whether all compared events and responses were equal. */
  public boolean same() {
    return parted.isEmpty() && otherAnswers.isEmpty();
  }

  /**
   * Range of events that contains the first difference.
   *
   * @param equal last event up to which the runs are known to be equal
   * @param differsBy first event at which they are known to differ
   */
  public record Stretch(long equal, long differsBy) {}
}
