package dev.swarmsim.simulator.run.repair;

/**
 * The version of a copy of the cluster's data: its Raft group, and the last write that it has.
 *
 * @param group the number of the Raft group that has written it
 * @param position its last index or revision
 */
public record DataVersion(long group, long position) {
  /** Returns the version with all that a group has committed. */
  public static DataVersion latest(long group) {
    return new DataVersion(group, Long.MAX_VALUE);
  }
}
