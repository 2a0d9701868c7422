package dev.swarmsim.simulator.run.cluster;

import java.util.List;
import java.util.Optional;

/** Tracks which workloads are short of running containers, for the printed log. */
public interface WorkloadStatus {
  /**
   * A line without its time.
   *
   * @param good whether it reports a recovery
   */
  record Line(boolean good, String text) {}

  /** Returns the lines for the changes since the last call, all of which happened at this time. */
  List<Line> changes(long timeNanos);

  /** Returns when {@link #summary} is due. */
  long windowEndNanos();

  /** Returns the present state if changes were left out since the last summary. */
  Optional<Line> summary();
}
