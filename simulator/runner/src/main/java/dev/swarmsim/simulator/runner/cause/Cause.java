package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.run.Failure;
import java.util.List;
import java.util.OptionalLong;

/**
 * The time at which a failure became inevitable.
 *
 * @param failure the failure
 * @param inevitableNanos the earliest sampled time at which every reseeded run still failed, in
 *     virtual nanoseconds
 * @param lastAvoidableNanos the latest earlier sample at which a reseeded run avoided the failure,
 *     in virtual nanoseconds; empty if no run avoided it ({@code inevitableNanos} is then 0), or if
 *     the search timed out without a result
 * @param points the samples, ordered by time
 * @param runs number of runs made
 * @param finished false if the search timed out
 */
public record Cause(
    Failure failure,
    long inevitableNanos,
    OptionalLong lastAvoidableNanos,
    List<CauseSample> points,
    int runs,
    boolean finished) {
  public Cause {
    points = List.copyOf(points);
  }
}
