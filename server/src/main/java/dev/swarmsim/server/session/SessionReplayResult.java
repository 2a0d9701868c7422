package dev.swarmsim.server.session;

import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.record.TraceBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Result of replaying a session and comparing it with its recording.
 *
 * @param calls number of replayed requests
 * @param responses number of compared responses
 * @param reached position at which the replay ended
 * @param beganNanos start time of the world, in virtual nanoseconds
 * @param diverged range in which the events diverged from the recording; empty if they did not
 * @param differingResponses a message for each response that differs
 * @param failure message of the error that stopped the world; empty if there was none
 * @param violations check violations, at most 100
 * @param events events of the replay
 */
public record SessionReplayResult(
    long calls,
    long responses,
    TracePosition reached,
    long beganNanos,
    Optional<EventRange> diverged,
    List<String> differingResponses,
    String failure,
    List<CheckFailure> violations,
    TraceBuffer events) {
  public SessionReplayResult {
    differingResponses = List.copyOf(differingResponses);
    violations = List.copyOf(violations);
  }

  /** Returns whether all compared events and responses were equal. */
  public boolean same() {
    return diverged.isEmpty() && differingResponses.isEmpty();
  }

  /**
   * Range of events that contains the first difference.
   *
   * @param equal last event up to which the runs are known to be equal
   * @param differsBy first event at which they are known to differ
   */
  public record EventRange(long equal, long differsBy) {}
}
