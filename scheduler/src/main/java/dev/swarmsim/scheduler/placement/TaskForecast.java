package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks a {@link Scheduler} of its own which tasks will have no node while some nodes stay lost. It
 * does not affect the {@link SchedulerLoop}.
 */
public final class TaskForecast {
  private TaskForecast() {}

  /**
   * Why some tasks of one group have no node.
   *
   * @param lost the host names of the lost nodes that would suit them
   * @param rejected the other nodes that meet the constraints, by the reason against them
   * @param certain false if one would fit without the other tasks that need a node
   */
  public record Blocked(
      List<Task> tasks,
      List<String> lost,
      SortedMap<String, List<String>> rejected,
      boolean certain) {}

  /**
   * Returns the tasks that stay without a node.
   *
   * @param lost the ids of the lost nodes
   * @param groups pending tasks, and tasks of lost nodes, which stand for their replacements;
   *     grouped by service and spec version
   */
  public static List<Blocked> of(StoreView view, Set<String> lost, Collection<List<Task>> groups) {
    if (groups.isEmpty()) {
      return List.of();
    }
    NodeSet before = withNodesDown(view, lost);
    NodeSet after = withNodesDown(view, lost);
    var blocked = new ArrayList<Blocked>();
    for (List<Task> group : groups) {
      List<Task> loose =
          group.stream().map(task -> task.toBuilder().clearNodeId().build()).toList();
      // Failures only rank the nodes.
      List<Task> unplaced = new Scheduler(after, new RecentFailures(), 0).place(loose).unplaced();
      if (!unplaced.isEmpty()) {
        boolean certain =
            before.nodes().stream().noneMatch(new FilterPipeline(unplaced.getFirst())::passes);
        blocked.add(explain(unplaced, certain ? before : after, lost, certain));
      }
    }
    return List.copyOf(blocked);
  }

  private static NodeSet withNodesDown(StoreView view, Set<String> lost) {
    NodeSet nodes = NodeSet.of(view);
    for (String id : lost) {
      nodes.node(id).ifPresent(usage -> usage.update(inState(usage, NodeStatus.State.DOWN)));
    }
    return nodes;
  }

  private static Node inState(NodeUsage usage, NodeStatus.State state) {
    return usage.node().toBuilder()
        .setStatus(usage.node().getStatus().toBuilder().setState(state))
        .build();
  }

  private static Blocked explain(
      List<Task> tasks, NodeSet nodes, Set<String> lost, boolean certain) {
    Task task = tasks.getFirst();
    var pipeline = new FilterPipeline(task);
    var suitable = new ArrayList<String>();
    var rejected = new TreeMap<String, List<String>>();
    for (NodeUsage usage : nodes.nodes()) {
      String name = usage.node().getDescription().getHostname();
      List<Filter> failed = pipeline.failedFilters(usage);
      if (lost.contains(usage.id())) {
        if (pipeline.passes(new NodeUsage(inState(usage, NodeStatus.State.READY)))) {
          suitable.add(name);
        }
      } else if (!failed.isEmpty()
          && failed.stream().noneMatch(ConstraintFilter.class::isInstance)) {
        rejected
            .computeIfAbsent(failed.getFirst().detail(task, usage), _ -> new ArrayList<>())
            .add(name);
      }
    }
    return new Blocked(tasks, suitable, rejected, certain);
  }
}
