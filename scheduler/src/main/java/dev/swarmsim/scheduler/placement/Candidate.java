package dev.swarmsim.scheduler.placement;

/** Node that is eligible for a task group, with its ranking criteria cached. */
final class Candidate implements Comparable<Candidate> {
  private final NodeInfo info;
  private final int failures;
  private int serviceTasks;
  private int totalTasks;

  Candidate(NodeInfo info, int failures, String serviceId) {
    this.info = info;
    this.failures = Rank.decisive(failures);
    this.serviceTasks = info.activeTasksOf(serviceId);
    this.totalTasks = info.activeTasks();
  }

  NodeInfo info() {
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
  void grow() {
    serviceTasks++;
    totalTasks++;
  }

  /** Returns whether this node ranks strictly better, ignoring ids. */
  boolean isBetterThan(Candidate other) {
    return compareLoad(other) < 0;
  }

  /** Orders better nodes first and breaks ties by id. */
  @Override
  public int compareTo(Candidate other) {
    int byLoad = compareLoad(other);
    return byLoad != 0 ? byLoad : Integer.compare(info.position(), other.info.position());
  }

  private int compareLoad(Candidate other) {
    if (failures != other.failures) {
      return Integer.compare(failures, other.failures);
    }
    return serviceTasks != other.serviceTasks
        ? Integer.compare(serviceTasks, other.serviceTasks)
        : Integer.compare(totalTasks, other.totalTasks);
  }
}
