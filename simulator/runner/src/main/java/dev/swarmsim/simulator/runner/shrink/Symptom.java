package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.scenario.expression.Condition;

/**
 * The identity of a failure: its check and message, with machines, times and numbers masked, and
 * its reason.
 *
 * @param signature see {@link Failure#signature()}
 * @param condition the text of the failed condition, whose numbers the signature masks; may be
 *     empty
 * @param reason see {@link FailureReason#key}
 */
public record Symptom(String signature, String condition, String reason) {
  /** Returns the symptom of a run that has failed. */
  public static Symptom of(Trial.Result ran) {
    return new Symptom(
        ran.failure().map(Failure::signature).orElseThrow(),
        ran.reason().flatMap(FailureReason::condition).map(Condition::text).orElse(""),
        ran.reason().map(FailureReason::key).orElse(""));
  }

  /** Returns whether a run reproduces this symptom. */
  public boolean shownBy(Trial.Result ran) {
    return ran.failure().isPresent() && equals(of(ran));
  }

  /** Returns whether a run fails the same check, for whichever reason. */
  boolean isCheckFailedBy(Trial.Result ran) {
    return ran.failure().isPresent()
        && signature.equals(of(ran).signature)
        && condition.equals(of(ran).condition);
  }
}
