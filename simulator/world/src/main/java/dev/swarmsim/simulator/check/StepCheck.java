package dev.swarmsim.simulator.check;

/**
 * A check that also receives every Raft step. Steps are frequent, so other checks do not receive
 * them.
 */
public interface StepCheck extends Check {
  /** Called after a member's step, before its effects are executed. */
  void stepped(MemberStep step);

  /**
   * Whether the check also receives idle steps: a message or timeout that only causes messages and
   * leaves role, term, membership, log, commit index and applied index as they were. Most steps are
   * idle.
   */
  default boolean readsIdleSteps() {
    return true;
  }
}
