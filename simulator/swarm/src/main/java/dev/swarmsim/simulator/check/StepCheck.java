package dev.swarmsim.simulator.check;

import java.util.List;

/**
 * A check that also receives Raft steps. Steps are frequent, so other checks do not receive them.
 */
public interface StepCheck extends Check {
  /** Called after a member's step, before its effects are executed. */
  void stepped(MemberStep step);

  /** Returns the kinds of step that the check receives; by default all. */
  default List<StepKind> readsSteps() {
    return List.of(StepKind.ANY);
  }
}
