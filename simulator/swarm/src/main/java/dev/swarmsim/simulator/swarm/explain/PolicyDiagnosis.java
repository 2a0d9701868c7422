package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.allocator.AllocationExplanation;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.explain.Conclusion;
import dev.swarmsim.simulator.explain.PlacementObstacle;
import dev.swarmsim.simulator.explain.TaskHistory;
import dev.swarmsim.simulator.world.Trouble;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Collects the conclusions of all policies for one query, and merges those that tasks share. */
final class PolicyDiagnosis {
  private final StoreCommit latest;
  private final StoreView store;
  private final long nowNanos;
  private final UpdateHistories updates;
  private final Map<String, PlacementObstacle> obstacles;
  private final Function<Task, Optional<Trouble>> troubles;

  /** Cache for waiting tasks: each diagnosis scans the store, and a service may have thousands. */
  private final Map<WaitingGroup, List<Conclusion>> waiting = new LinkedHashMap<>();

  private record WaitingGroup(String serviceId, long specVersion, String nodeId, TaskState state) {}

  PolicyDiagnosis(
      StoreCommit latest,
      UpdateHistories updates,
      Function<Task, Optional<Trouble>> troubles,
      Set<String> silentNodes) {
    this.obstacles = TaskObstacles.of(latest.store(), silentNodes);
    this.troubles = troubles;
    this.latest = latest;
    this.store = latest.store();
    this.nowNanos = latest.timeNanos();
    this.updates = updates;
  }

  /**
   * Returns the conclusions for a service, given its tasks, oldest first; empty if it was removed.
   */
  List<Conclusion> ofService(String name, List<TaskHistory> tasks) {
    var conclusions = new ArrayList<Conclusion>();
    for (Service service : store.all(ObjectKind.SERVICE)) {
      if (ObjectKind.SERVICE.name(service).equals(name)) {
        PlacementDiagnosis.ofGlobal(store, service).ifPresent(conclusions::add);
        conclusions.addAll(ofSlots(tasks));
        updates
            .of(service.getId())
            .forEach(run -> conclusions.addAll(new UpdateDiagnosis(run, latest).conclusions()));
      }
    }
    return conclusions;
  }

  /**
   * Returns the conclusions for the newest task of each slot, given all their tasks, oldest first.
   */
  List<Conclusion> ofSlots(List<TaskHistory> tasks) {
    var newest = new LinkedHashMap<String, String>();
    tasks.forEach(task -> newest.put(task.name(), task.id()));
    var affected = new LinkedHashMap<Conclusion, List<String>>();
    newest.forEach(
        (name, id) -> {
          for (Conclusion conclusion :
              store.get(ObjectKind.TASK, id).map(this::ofTask).orElse(List.of())) {
            affected.computeIfAbsent(conclusion, key -> new ArrayList<>()).add(name);
          }
        });
    return affected.entrySet().stream()
        .map(entry -> entry.getKey().about(entry.getValue()))
        .toList();
  }

  private List<Conclusion> ofTask(Task task) {
    Optional<Service> service = store.get(ObjectKind.SERVICE, task.getServiceId());
    if (service.isEmpty() || task.getDesiredState() == TaskState.REMOVE) {
      return List.of();
    }
    var reasons = new TaskReasons(store);
    var conclusions = new ArrayList<Conclusion>();
    boolean desired = task.getDesiredStateValue() < TaskState.SHUTDOWN_VALUE;
    if (desired) {
      conclusions.addAll(SpreadDiagnosis.of(store, service.get(), task));
    }
    Optional<Task> predecessor = reasons.predecessor(task);
    ofMachine(task)
        .or(() -> predecessor.flatMap(this::ofMachine).map(Conclusion::ofPredecessor))
        .ifPresent(conclusions::add);
    HealthDiagnosis.of(task, predecessor).ifPresent(conclusions::add);
    RestartDiagnosis.of(reasons, service.get(), task, predecessor).ifPresent(conclusions::add);
    if (!task.getNodeId().isEmpty() && obstacles.containsKey(task.getId())) {
      conclusions.add(obstacles.get(task.getId()).ofReplacement());
    }
    if (desired && task.getStatus().getStateValue() <= TaskState.PENDING_VALUE) {
      conclusions.addAll(ofWaiting(service.get(), task));
    }
    return conclusions;
  }

  private Optional<Conclusion> ofMachine(Task task) {
    return ServerDiagnosis.of(task).or(() -> troubles.apply(task).map(PolicyDiagnosis::conclusion));
  }

  private List<Conclusion> ofWaiting(Service service, Task task) {
    TaskState state = task.getStatus().getState();
    return waiting.computeIfAbsent(
        new WaitingGroup(service.getId(), task.getSpecVersion(), task.getNodeId(), state),
        group ->
            state == TaskState.NEW
                ? AllocationDiagnosis.of(store, AllocationExplanation.of(store, task))
                : PlacementDiagnosis.ofPending(store, service, task, nowNanos));
  }

  static Conclusion conclusion(Trouble trouble) {
    return new Conclusion(trouble.effect(), trouble.cause(), trouble.cure());
  }
}
