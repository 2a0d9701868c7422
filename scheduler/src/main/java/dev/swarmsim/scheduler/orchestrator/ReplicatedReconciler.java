package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reconciles a replicated service with its tasks: scales up or down, then starts updates. */
final class ReplicatedReconciler {
  private final Transactor transactor;
  private final TaskFactory taskFactory;
  private final RestartSupervisor restarts;
  private final UpdateSupervisor updates;

  ReplicatedReconciler(Orchestrator.Context context) {
    this.transactor = context.transactor();
    this.taskFactory = context.taskFactory();
    this.restarts = context.restarts();
    this.updates = context.updates();
  }

  void submit(String serviceId) {
    // Plan of the latest round. The final round is the first that is not full.
    Plan[] latest = {null};
    Changes.submit(
        transactor,
        "replicated: reconcile service " + serviceId,
        changes -> {
          Optional<Plan> earlier = Optional.ofNullable(latest[0]);
          latest[0] =
              changes.service(serviceId).map(found -> run(changes, found, earlier)).orElse(null);
        },
        () -> Optional.ofNullable(latest[0]).ifPresent(this::update));
  }

  private void update(Plan plan) {
    updates.update(plan.service, plan.survivors, plan.nowNanos);
  }

  private Plan run(Changes changes, Service service, Optional<Plan> earlier) {
    TreeMap<Long, List<Task>> live = new TreeMap<>();
    TreeMap<Long, List<Task>> dead = new TreeMap<>();
    TaskInit.slots(service, changes.view().tasksOfService(service.getId()))
        .forEach(
            (instance, slot) -> {
              List<Task> updatable = restarts.updatable(service, slot);
              if (updatable.isEmpty()) {
                dead.put(instance.slot(), slot);
              } else {
                live.put(instance.slot(), updatable);
              }
            });
    long replicas = service.getSpec().getReplicated().getReplicas();
    List<List<Task>> survivors = new ArrayList<>(live.values());
    if (live.size() < replicas) {
      addTasks(changes, service, live, dead, replicas - live.size());
    } else if (live.size() > replicas) {
      List<List<Task>> ordered = ScaleDown.bestFirst(survivors);
      survivors = ordered.subList(0, Math.toIntExact(replicas));
      remove(changes, ordered.subList(survivors.size(), ordered.size()));
    }
    // Only the first round picks tasks to delete: slots that it scaled down look dead to later
    // rounds while their tasks are still running.
    List<String> toDelete =
        earlier
            .map(Plan::toDelete)
            .orElseGet(
                () -> dead.values().stream().flatMap(List::stream).map(Task::getId).toList());
    changes.deleteAll(toDelete);
    return new Plan(service, survivors, toDelete, changes.nowNanos());
  }

  /** Fills the lowest slots that have no live task, keeping their old tasks as history. */
  private void addTasks(
      Changes changes,
      Service service,
      Map<Long, List<Task>> live,
      Map<Long, List<Task>> dead,
      long missing) {
    long slot = 0;
    for (long i = 0; i < missing; i++) {
      do {
        slot++;
      } while (live.containsKey(slot));
      dead.remove(slot);
      if (!changes.isFull()) {
        taskFactory.create(changes, service, slot, "");
      }
    }
  }

  private static void remove(Changes changes, List<List<Task>> slots) {
    for (List<Task> slot : slots) {
      if (changes.isFull()) {
        return;
      }
      slot.forEach(task -> changes.raiseDesiredState(task, TaskState.REMOVE));
    }
  }

  /**
   * Result of one reconciliation round.
   *
   * @param survivors the live slots that stay
   * @param toDelete the tasks of dead slots, by id
   */
  private record Plan(
      Service service, List<List<Task>> survivors, List<String> toDelete, long nowNanos) {}
}
