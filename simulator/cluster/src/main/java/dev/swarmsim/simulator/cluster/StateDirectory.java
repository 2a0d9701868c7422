package dev.swarmsim.simulator.cluster;

import java.util.List;

/**
 * The directory in which an orchestrator keeps a machine's state. A copy of it is the fault {@code
 * backup}, and putting that back is the fault {@code restore}.
 */
public interface StateDirectory {
  String path();

  /** Returns the names of its files, relative to it; none if the machine has no state. */
  List<String> files();

  /** Returns the names of the files that a backup has. */
  List<String> filesOfBackup();

  /** Deletes the state. Its daemon must not run. */
  void remove();

  /** Returns whether it comes from a copy that lacks what its member has done since. */
  default boolean isOutdated() {
    return true;
  }
}
