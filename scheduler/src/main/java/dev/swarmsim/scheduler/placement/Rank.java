package dev.swarmsim.scheduler.placement;

import java.util.Comparator;

/**
 * Rank of a node for a task. Components are compared in order, and lower is better.
 *
 * @param failures recent failures of the service and spec version; 0 if below {@link
 *     RecentFailures#THRESHOLD}
 * @param serviceTasks active tasks of the service
 * @param totalTasks active tasks of all services
 * @param nodeId breaks ties, which SwarmKit breaks randomly
 */
public record Rank(int failures, int serviceTasks, int totalTasks, String nodeId)
    implements Comparable<Rank> {
  private static final Comparator<Rank> ORDER =
      Comparator.comparingInt(Rank::failures)
          .thenComparingInt(Rank::serviceTasks)
          .thenComparingInt(Rank::totalTasks)
          .thenComparing(Rank::nodeId);

  @Override
  public int compareTo(Rank other) {
    return ORDER.compare(this, other);
  }

  /** Describes why this rank beats a worse one, such as "fewer tasks of the service". */
  public String reasonOver(Rank other) {
    if (failures != other.failures) {
      return "fewer recent failures (" + failures + " vs. " + other.failures + ")";
    }
    if (serviceTasks != other.serviceTasks) {
      return "fewer tasks of the service (" + serviceTasks + " vs. " + other.serviceTasks + ")";
    }
    if (totalTasks != other.totalTasks) {
      return "fewer tasks in total (" + totalTasks + " vs. " + other.totalTasks + ")";
    }
    return nodeId.compareTo(other.nodeId) < 0
        ? "the same load but a lower node ID"
        : "the same load, and it won the random tie";
  }

  /** Returns the failure count used for ranking: 0 below the threshold. */
  static int decisive(int failures) {
    return failures < RecentFailures.THRESHOLD ? 0 : failures;
  }
}
