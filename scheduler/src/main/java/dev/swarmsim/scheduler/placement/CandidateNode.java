package dev.swarmsim.scheduler.placement;

/** Node that is eligible for a task group, with its ranking criteria cached. */
final class CandidateNode implements Comparable<CandidateNode> {
  private final NodeUsage info;
  private final int failures;
  private int serviceTasks;
  private int totalTasks;

  CandidateNode(NodeUsage info, int failures, String serviceId) {
    this.info = info;
    this.failures = Rank.decisive(failures);
    this.serviceTasks = info.activeTasksOf(serviceId);
    this.totalTasks = info.activeTasks();
  }

  NodeUsage info() {
    return info;
  }

  int failures() {
    return failures;
  }

  int serviceTasks() {
    return serviceTasks;
  }

  int totalTasks() {
    return totalTasks;
  }

  /** Counts one more task of the service on this node. */
  void addTask() {
    serviceTasks++;
    totalTasks++;
  }

  /** Returns whether this node ranks strictly better, ignoring ids. */
  boolean isBetterThan(CandidateNode other) {
    return compareLoad(other) < 0;
  }

  /** Orders better nodes first and breaks ties by id. */
  @Override
  public int compareTo(CandidateNode other) {
    int byLoad = compareLoad(other);
    return byLoad != 0 ? byLoad : Integer.compare(info.position(), other.info.position());
  }

  private int compareLoad(CandidateNode other) {
    if (failures != other.failures) {
      return Integer.compare(failures, other.failures);
    }
    return serviceTasks != other.serviceTasks
        ? Integer.compare(serviceTasks, other.serviceTasks)
        : Integer.compare(totalTasks, other.totalTasks);
  }
}
