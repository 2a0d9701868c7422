package dev.swarmsim.simulator.campaign;

import java.util.List;

/**
 * A run of a campaign with its statements. Its successor is {@link TestedRun}.
 *
 * @param reason see {@link FailureReason#key}; empty if there is none, as in older results files
 * @param why the reason as a sentence; may be empty
 * @param statements see {@code RunVerdict.statements}; empty in older results files
 */
public record JudgedRun(RunRecord result, String reason, String why, List<String> statements) {
  /** Returns a run without a reason. */
  public static JudgedRun of(RunRecord result) {
    return new JudgedRun(result, "", "", List.of());
  }
}
