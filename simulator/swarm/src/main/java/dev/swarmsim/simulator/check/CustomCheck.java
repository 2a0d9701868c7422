package dev.swarmsim.simulator.check;

import dev.swarmsim.simulator.run.cluster.ClusterCheck;

/**
 * A user's invariant. It reports a violation by throwing {@link AssertionError}, so any assertion
 * library works. Any other exception also fails the check, and is reported with its location.
 *
 * <p>Pass it to {@code RunOptions.checkedBy}, or name its class in {@code
 * META-INF/services/dev.swarmsim.simulator.check.CustomCheck} to add it to every run. Each Raft
 * group of each run gets a new instance, which is called on one thread. It must not use the real
 * clock or unseeded randomness, or failures will not repeat.
 */
public interface CustomCheck extends StepCheck, ClusterCheck {
  /** Returns a one-line description for {@code swarmsim list checks}. */
  default String about() {
    return getClass().getName();
  }

  @Override
  default void stepped(MemberStep step) {}
}
