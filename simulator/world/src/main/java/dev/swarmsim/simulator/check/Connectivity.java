package dev.swarmsim.simulator.check;

import java.util.List;

/** Actual state of the managers, links and clocks, independent of what any node has detected. */
public interface Connectivity {
  /** Returns the current virtual time. */
  long nowNanos();

  /**
   * Returns the virtual time since which a node's clock has run without a step; -1 if it was never
   * stepped. The time is in the future while the clock is frozen after a backward step.
   */
  default long clockSteadySinceNanos(String node) {
    return -1;
  }

  /** Returns the names of the managers whose daemon is running and neither paused nor locked. */
  List<String> liveManagers();

  /** Returns whether traffic passes from one node to another. */
  boolean reaches(String from, String to);

  /** Returns whether traffic passes in both directions. */
  default boolean connected(String a, String b) {
    return reaches(a, b) && reaches(b, a);
  }
}
