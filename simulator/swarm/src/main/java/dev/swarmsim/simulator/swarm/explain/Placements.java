package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.allocator.AllocationExplanation;
import dev.swarmsim.scheduler.allocator.AllocationReason;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.NodeVerdict;
import dev.swarmsim.scheduler.placement.Placed;
import dev.swarmsim.scheduler.placement.PlacementExplainer;
import dev.swarmsim.scheduler.placement.PlacementExplanation;
import dev.swarmsim.scheduler.placement.Rank;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Explains why tasks were assigned to their nodes, or why they are still pending. */
final class Placements {
  private final Map<String, Placed.Why> byTask = new TreeMap<>();

  void placed(Placed placed) {
    byTask.put(placed.task().getId(), placed.why());
  }

  /**
   * Returns why a task was assigned to its node, as a clause; empty if the scheduler did not choose
   * the node.
   */
  String whyThere(Task task, TaskReasons causes) {
    Placed.Why why = byTask.get(task.getId());
    if (why == null) {
      return "";
    }
    String branch = PlacementExplanation.branchText(why);
    if (why.runnerUp().isPresent()) {
      Rank next = why.runnerUp().get();
      return "%s%s than %s"
          .formatted(branch, why.winner().reasonOver(next), causes.nodeName(next.nodeId()));
    }
    return branch
        + switch (why.nodesPassed()) {
          case 0 -> "the least loaded suitable node";
          case 1 -> "the only suitable node";
          default -> String.format(Locale.ROOT, "the best of %d", why.nodesPassed());
        };
  }

  /**
   * Returns what blocks the allocation or placement of a task, one reason per line; empty if
   * nothing does.
   */
  static List<String> whyWaiting(StoreView view, String taskId, long nowNanos) {
    var lines = new ArrayList<String>();
    view.get(ObjectKind.TASK, taskId)
        .ifPresent(task -> {
          if (task.getStatus().getState() == TaskState.NEW) {
            for (AllocationReason reason : AllocationExplanation.of(view, task)) {
              lines.add(reason.toString());
            }
          } else if (task.getStatus().getState() == TaskState.PENDING) {
            nodes(PlacementExplainer.explain(view, task, nowNanos), lines);
          }
        });
    return lines;
  }

  private static void nodes(PlacementExplanation explanation, List<String> lines) {
    for (NodeVerdict node : explanation.nodes()) {
      String name = node.hostname().isEmpty() ? node.nodeId() : node.hostname();
      lines.add(
          node.firstRefusal()
              .map(
                  rejection -> "%s: %s: %s".formatted(name, rejection.filter(), rejection.detail()))
              .orElse(name + ": suitable for this task"));
    }
  }
}
