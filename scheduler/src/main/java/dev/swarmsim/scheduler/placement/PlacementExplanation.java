package dev.swarmsim.scheduler.placement;

import java.util.List;
import java.util.Optional;

/**
 * Explanation of a task's placement: the result of scheduling it now, ignoring the resources that
 * it already holds.
 *
 * @param taskId the task's id
 * @param refusal Docker's message if no node, or not the preassigned one, can run it; else empty
 * @param nodes the verdict for each node, ordered by id; for a preassigned task, only its node
 * @param ranking the nodes that pass, the best first
 * @param branches the branches of the spread preferences in pre-order; empty without preferences
 * @param choice where the task would go, and why; empty if nowhere
 */
public record PlacementExplanation(
    String taskId,
    String refusal,
    List<NodeVerdict> nodes,
    List<Rank> ranking,
    List<BranchShare> branches,
    Optional<Placed.Why> choice) {
  public PlacementExplanation {
    nodes = List.copyOf(nodes);
    ranking = List.copyOf(ranking);
    branches = List.copyOf(branches);
  }

  /**
   * Share of the tasks that a spread preference assigns to one branch.
   *
   * @param path the values that lead to the branch, outermost first; an empty one stands for nodes
   *     without the label
   * @param tasks active tasks of the service below it
   * @param target its task count once the group's pending tasks are placed, assuming that every
   *     share fits; never less than {@code tasks}
   * @param nodes how many nodes are below it
   * @param passing how many of those can run the task
   */
  public record BranchShare(List<String> path, int tasks, int target, int nodes, int passing) {
    public BranchShare {
      path = List.copyOf(path);
    }
  }

  /** Returns the node that would be chosen. */
  public Optional<String> winner() {
    return choice.map(why -> why.winner().nodeId());
  }

  /**
   * Describes why the node wins: it beats the runner-up in its branch, or is the only candidate.
   */
  public String whyWinner() {
    return choice
        .map(why ->
            branchText(why)
                + why.runnerUp()
                    .map(other -> why.winner().reasonOver(other) + " than node " + other.nodeId())
                    .orElse("the only suitable node"))
        .orElse("");
  }

  /**
   * Describes the branch that the spread preferences selected, as the start of a sentence; empty
   * without preferences.
   */
  public static String branchText(Placed.Why why) {
    return why.branch().isEmpty()
        ? ""
        : "the spread preference selects the nodes with the label values %s; among them, "
            .formatted(
                why.branch().stream().map(value -> value.isEmpty() ? "<unset>" : value).toList());
  }
}
