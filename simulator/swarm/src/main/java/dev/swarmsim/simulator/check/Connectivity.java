package dev.swarmsim.simulator.check;

import java.util.List;

/** Actual state of the managers and links, independent of what any node has detected. */
public interface Connectivity {
  /** Returns the current virtual time. */
  long nowNanos();

  /** Returns when a manager last rejected another's certificate, in virtual time; -1 if never. */
  default long certificateRejectedNanos() {
    return -1;
  }

  /** Like {@link #certificateRejectedNanos()}, for the connections from one manager to another. */
  default long certificateRejectedNanos(String from, String to) {
    return certificateRejectedNanos();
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
