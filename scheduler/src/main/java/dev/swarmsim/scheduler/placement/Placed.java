package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Optional;

/**
 * Placement of a task on a node. The ranking behind it is stored as a few numbers and expanded only
 * by {@link #why()}, which keeps a pass over a million tasks cheap.
 */
public final class Placed {
  private final Task task;
  private final NodeUsage info;
  private final List<GenericResource> units;
  private final int revision;
  private Candidates field = Candidates.NONE;
  private int failures;
  private int serviceTasks;
  private int totalTasks;
  private NodeUsage runnerUp;
  private int runnerUpFailures;
  private int runnerUpServiceTasks;
  private int runnerUpTotalTasks;

  /**
   * Summary of the candidates for a placement; shared by a group's tasks in one branch.
   *
   * @param passed how many nodes passed all filters, 0 if it was not counted
   * @param branch the values of the spread preferences, outermost first
   */
  record Candidates(int passed, List<String> branch) {
    static final Candidates NONE = new Candidates(0, List.of());
  }

  /**
   * Reasons for a placement.
   *
   * @param winner the chosen node's rank just before the placement
   * @param runnerUp the next best node; empty if there was none or it was not determined
   * @param nodesPassed the number of nodes that passed all filters, within the branch if there are
   *     preferences; 0 if the search stopped at the first
   * @param branch the values of the spread preferences, outermost first; empty without preferences
   */
  public record Why(Rank winner, Optional<Rank> runnerUp, int nodesPassed, List<String> branch) {
    public Why {
      branch = List.copyOf(branch);
    }
  }

  Placed(Task task, NodeUsage info, List<GenericResource> units) {
    this.task = task;
    this.info = info;
    this.runnerUp = info;
    this.units = units;
    this.revision = info.revision();
  }

  /**
   * Records the ranking. Call it before the task is added to the winner's usage.
   *
   * @param next the next best; the winner itself if there is none
   */
  Placed withRanking(CandidateNode winner, CandidateNode next, Candidates among) {
    field = among;
    failures = winner.failures();
    serviceTasks = winner.serviceTasks();
    totalTasks = winner.totalTasks();
    runnerUp = next.info();
    runnerUpFailures = next.failures();
    runnerUpServiceTasks = next.serviceTasks();
    runnerUpTotalTasks = next.totalTasks();
    return this;
  }

  /** Returns the task as it was when it was pending. */
  public Task task() {
    return task;
  }

  /** Returns the task's id. */
  public String taskId() {
    return task.getId();
  }

  /** Returns the node's id. */
  public String nodeId() {
    return info.id();
  }

  /** Returns the assigned generic resources, by name if the node names them. */
  public List<GenericResource> assignedGeneric() {
    return List.copyOf(units);
  }

  /** Returns the reasons for this placement. */
  public Why why() {
    Rank next = new Rank(runnerUpFailures, runnerUpServiceTasks, runnerUpTotalTasks, runnerUp.id());
    return new Why(
        new Rank(failures, serviceTasks, totalTasks, info.id()),
        runnerUp == info ? Optional.empty() : Optional.of(next),
        field.passed(),
        field.branch());
  }

  NodeUsage info() {
    return info;
  }

  /** Returns whether the node has had no outside change since the decision. */
  boolean isUpToDate() {
    return info.revision() == revision;
  }

  /** Adds the task to the node's usage. */
  void charge() {
    info.expect(task, units);
  }

  /** Removes the task from the node's usage. */
  void release() {
    info.abandon(task, units);
  }
}
