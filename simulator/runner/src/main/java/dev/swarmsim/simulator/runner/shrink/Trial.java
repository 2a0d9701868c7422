package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Optional;

/** Runs a scenario with its own seed. Must be deterministic and thread-safe. */
@FunctionalInterface
public interface Trial {
  /** Runs the scenario. */
  Result run(ScenarioSpec scenario);

  /**
   * The result of a run.
   *
   * @param failure the first or most severe failure; empty if there is none
   * @param alone whether it is the only failure
   * @param traceHash equal for equal runs
   * @param endNanos when it ended, in virtual nanoseconds
   * @param reason that of the failure, if it is known
   */
  record Result(
      Optional<Failure> failure,
      boolean alone,
      String traceHash,
      long endNanos,
      Optional<FailureReason> reason) {
    /** Creates a result without a reason. */
    public Result(Optional<Failure> failure, boolean alone, String traceHash, long endNanos) {
      this(failure, alone, traceHash, endNanos, Optional.empty());
    }
  }
}
