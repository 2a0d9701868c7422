package dev.swarmsim.simulator.check;

/**
 * A check that also receives every Raft step. Steps are frequent, so other checks do not receive
 * them.
 */
public interface StepCheck extends Check {
  /** Called after a member's step, before its effects are executed. */
  void stepped(MemberStep step);
}
