package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Reconciles global services with the nodes that should run them. */
final class GlobalReconciler {
  private final Transactor transactor;
  private final TaskFactory taskFactory;
  private final RestartSupervisor restarts;
  private final UpdateSupervisor updates;

  GlobalReconciler(ServiceOrchestrator.Context context) {
    this.transactor = context.transactor();
    this.taskFactory = context.taskFactory();
    this.restarts = context.restarts();
    this.updates = context.updates();
  }

  /** Reconciles one service on all nodes. Outdated tasks are left to a rolling update. */
  void submitService(String serviceId) {
    // Filled by the last round, which is the one that is not full.
    Plan[] last = {null};
    Changes.submit(
        transactor,
        "global: reconcile service " + serviceId,
        changes ->
            last[0] =
                changes.service(serviceId).map(found -> reconcile(changes, found)).orElse(null),
        () -> Optional.ofNullable(last[0]).ifPresent(this::update));
  }

  /**
   * Reconciles all services on one node. Outdated tasks are replaced immediately rather than by a
   * rolling update, because it is the node that changed.
   */
  void submitNode(String nodeId) {
    Changes.submit(
        transactor,
        "global: reconcile node " + nodeId,
        changes ->
            changes
                .node(nodeId)
                .filter(
                    node -> !Tasks.isDown(node) && !Tasks.isDrained(node) && !Tasks.isPaused(node))
                .ifPresent(node -> reconcileNode(changes, node)));
  }

  /** Shuts down the global tasks of a node that is down or drained. */
  void submitLostNode(String nodeId) {
    Changes.submit(
        transactor,
        "global: empty node " + nodeId,
        changes ->
            eachGlobalTask(
                changes, nodeId, (_, task) -> changes.raiseDesiredState(task, TaskState.SHUTDOWN)));
  }

  /** Deletes the global tasks of a node that was removed. */
  void submitDeletedNode(String nodeId) {
    Changes.submit(
        transactor,
        "global: forget node " + nodeId,
        changes -> eachGlobalTask(changes, nodeId, (_, task) -> changes.delete(task)));
  }

  private void update(Plan plan) {
    if (!plan.slots.isEmpty()) {
      updates.update(plan.service, plan.slots, plan.nowNanos);
    }
  }

  private Plan reconcile(Changes changes, Service service) {
    Map<String, List<Task>> byNode = updatableByNode(changes, service);
    List<List<Task>> slots = new ArrayList<>();
    List<Constraint> constraints =
        Constraint.parseOrNone(service.getSpec().getTask().getPlacement());
    for (Node node : changes.view().all(ObjectKind.NODE)) {
      if (Tasks.isDown(node) || Tasks.isDrained(node)) {
        continue;
      }
      List<Task> tasks = Optional.ofNullable(byNode.remove(node.getId())).orElse(List.of());
      if (changes.isFull()) {
        break;
      }
      if (!Constraint.allMatch(constraints, node)) {
        shutDown(changes, tasks);
      } else if (!Tasks.isPaused(node)) {
        if (tasks.isEmpty()) {
          taskFactory.create(changes, service, 0, node.getId());
        } else {
          slots.add(tasks);
        }
      }
    }
    // The remaining tasks are on nodes that are down, drained or deleted.
    if (!changes.isFull()) {
      new TreeMap<>(byNode).values().forEach(tasks -> shutDown(changes, tasks));
    }
    return new Plan(service, slots, changes.nowNanos());
  }

  private Map<String, List<Task>> updatableByNode(Changes changes, Service service) {
    Map<String, List<Task>> byNode = new LinkedHashMap<>();
    for (Task task : changes.view().tasksOfService(service.getId())) {
      byNode.computeIfAbsent(task.getNodeId(), _ -> new ArrayList<>(1)).add(task);
    }
    byNode.replaceAll((_, slot) -> restarts.updatable(service, slot));
    return byNode;
  }

  private void reconcileNode(Changes changes, Node node) {
    List<Task> onNode = changes.view().tasksOfNode(node.getId());
    for (Service service : changes.view().all(ObjectKind.SERVICE)) {
      if (changes.isFull()) {
        return;
      }
      if (service.getSpec().hasGlobal() && Tasks.meetsConstraints(service, node)) {
        List<Task> slot =
            onNode.stream().filter(task -> task.getServiceId().equals(service.getId())).toList();
        reconcileOne(changes, service, node, restarts.updatable(service, slot));
      }
    }
  }

  private void reconcileOne(Changes changes, Service service, Node node, List<Task> updatable) {
    List<Task> surplus = new ArrayList<>();
    boolean covered = false;
    for (Task task : updatable) {
      if (!covered && !Outdated.isOutdated(service, task, Optional.of(node))) {
        covered = true;
      } else {
        surplus.add(task);
      }
    }
    if (!covered) {
      taskFactory.create(changes, service, 0, node.getId());
    }
    shutDown(changes, surplus);
  }

  private static void shutDown(Changes changes, List<Task> tasks) {
    if (!changes.isFull()) {
      tasks.forEach(task -> changes.raiseDesiredState(task, TaskState.SHUTDOWN));
    }
  }

  private static void eachGlobalTask(
      Changes changes, String nodeId, BiConsumer<Service, Task> action) {
    for (Task task : changes.view().tasksOfNode(nodeId)) {
      if (changes.isFull()) {
        return;
      }
      changes
          .service(task.getServiceId())
          .filter(service -> service.getSpec().hasGlobal())
          .ifPresent(service -> action.accept(service, task));
    }
  }

  private record Plan(Service service, List<List<Task>> slots, long nowNanos) {}
}
