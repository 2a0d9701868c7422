package dev.swarmsim.simulator.machine.check;

import java.util.List;

/** An invariant of one Raft group. It reports to the consumer that its constructor receives. */
public interface RaftCheck {
  /** Returns the name used in scenarios and reports, such as {@code one-leader-per-term}. */
  String name();

  /** Called when a member starts or restarts. */
  default void started(RaftStart start) {}

  /** Called after a member's step, before its effects are performed. */
  void stepped(RaftStep step);

  /** Returns the traits of the steps that the check receives; by default it receives all. */
  default List<StepTrait> readsSteps() {
    return List.of(StepTrait.ANY);
  }

  /** Called when a member goes down or up, a link is cut or healed, and at the end of the run. */
  default void worldChanged(GroupLinks links) {}

  /** Called when the quiet time between two virtual times was skipped. */
  default void skipped(long fromNanos, long toNanos) {}
}
