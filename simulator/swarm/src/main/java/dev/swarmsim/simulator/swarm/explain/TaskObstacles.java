package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.TaskForecast;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.explain.PlacementObstacle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the pending tasks that no node suits, and the tasks of lost nodes whose replacements none
 * will.
 */
public final class TaskObstacles {
  private TaskObstacles() {}

  /**
   * Returns the obstacles by the id of the task.
   *
   * @param silent the ids of the nodes that cannot report, even if they still count as ready
   */
  public static SortedMap<String, PlacementObstacle> of(StoreView store, Set<String> silent) {
    var lost = new TreeSet<>(silent);
    for (Node node : store.all(ObjectKind.NODE)) {
      if (node.getStatus().getState() == NodeStatus.State.DOWN) {
        lost.add(node.getId());
      }
    }
    var obstacles = new TreeMap<String, PlacementObstacle>();
    for (TaskForecast.Blocked why : TaskForecast.of(store, lost, groups(store, lost))) {
      var obstacle =
          new PlacementObstacle(
              constraints(why.tasks().getFirst()), why.lost(), why.rejected(), why.certain());
      for (Task task : why.tasks()) {
        if (!isUnplaced(task) || obstacle.addsToMessage()) {
          obstacles.put(task.getId(), obstacle);
        }
      }
    }
    return obstacles;
  }

  /** Returns whether the scheduler has tried a task, and found no node. */
  static boolean isUnplaced(Task task) {
    return task.getNodeId().isEmpty()
        && task.getStatus().getState() == TaskState.PENDING
        && !task.getStatus().getErr().isEmpty();
  }

  private static Collection<List<Task>> groups(StoreView store, Set<String> lost) {
    var groups = new TreeMap<String, List<Task>>();
    for (Task task : store.all(ObjectKind.TASK)) {
      boolean active =
          task.getDesiredStateValue() < TaskState.SHUTDOWN_VALUE
              && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE;
      if (active && (isUnplaced(task) || lost.contains(task.getNodeId()))) {
        toPlace(store, task)
            .ifPresent(
                next -> groups.computeIfAbsent(groupOf(next), _ -> new ArrayList<>()).add(next));
      }
    }
    return groups.values();
  }

  private static String groupOf(Task task) {
    return task.getServiceId() + " " + task.getSpecVersion();
  }

  /**
   * Returns a pending task itself, or else its replacement, which gets the service's present spec.
   */
  private static Optional<Task> toPlace(StoreView store, Task task) {
    if (isUnplaced(task)) {
      return Optional.of(task);
    }
    if (Defaults.restartCondition(task.getSpec()) == RestartPolicy.Condition.NONE) {
      return Optional.empty();
    }
    return store
        .get(ObjectKind.SERVICE, task.getServiceId())
        .filter(
            service -> service.getSpec().hasReplicated() || service.getSpec().hasReplicatedJob())
        .map(service ->
            task.toBuilder()
                .setSpec(service.getSpec().getTask())
                .setSpecVersion(service.getSpecVersion())
                .build());
  }

  private static String constraints(Task task) {
    return task.getSpec().getPlacement().getConstraintsList().stream()
        .map(constraint -> "--constraint " + constraint)
        .collect(Collectors.joining(" "));
  }
}
