package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.cause.Cause;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;

/**
 * Input of a {@link ReportPage}.
 *
 * @param scenario the scenario that was run
 * @param result its result
 * @param recorder its recording
 * @param repeat the command that repeats the run
 * @param seed the seed, formatted for display
 * @param version the version of the program that ran it
 * @param note a sentence about the origin of the run; may be empty
 * @param cause when the failure became inevitable; empty if not requested
 * @param explanations those of the failed checks
 */
public record Report(
    ScenarioSpec scenario,
    RunResult result,
    ReportRecorder recorder,
    String repeat,
    String seed,
    String version,
    String note,
    Optional<Cause> cause,
    List<FailureExplanation> explanations) {

  /** Returns the initial cursor position: the first failure, or the end of the run. */
  long cursorNanos() {
    return result.failure().map(Failure::timeNanos).orElse(result.virtualNanos());
  }

  /** Returns the first failure, if any. */
  Optional<Failure> failure() {
    return result.failure();
  }
}
