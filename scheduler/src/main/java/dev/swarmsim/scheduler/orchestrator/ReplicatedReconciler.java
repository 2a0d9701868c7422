package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreLimits;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reconciles a replicated service with its tasks: scales up or down, then starts updates. */
final class ReplicatedReconciler {
  private final Transactor transactor;
  private final TaskFactory taskFactory;
  private final RestartSupervisor restarts;
  private final UpdateSupervisor updates;

  /** The slots of the services that need another round, by service id. */
  private final Map<String, SlotTable> unfinished = new LinkedHashMap<>();

  ReplicatedReconciler(ServiceOrchestrator.Context context) {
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
          if (!changes.isFull()) {
            unfinished.remove(serviceId);
          }
        },
        () -> Optional.ofNullable(latest[0]).ifPresent(this::update));
  }

  void taskChanged(StoreEvent<Task> event) {
    SlotTable slots = unfinished.get(event.object().getServiceId());
    if (slots != null) {
      slots.apply(event);
    }
  }

  private void update(Plan plan) {
    updates.update(plan.service, plan.survivors, plan.nowNanos);
  }

  private Plan run(Changes changes, Service service, Optional<Plan> earlier) {
    SlotTable slots = slots(changes, service);
    long replicas = service.getSpec().getReplicated().getReplicas();
    long missing = replicas - slots.live().size();
    if (missing > 0) {
      slots
          .free(missing)
          .takeWhile(_ -> !changes.isFull())
          .forEach(slot -> taskFactory.create(changes, service, slot, ""));
    } else if (missing < 0) {
      remove(changes, slots.scaleDown().bestFirst(replicas, StoreLimits.MAX_BATCH_CHANGES));
    }
    // Only the first round picks tasks to delete: slots that it scaled down look dead to later
    // rounds while their tasks are still running.
    Iterator<String> toDelete =
        earlier
            .map(Plan::toDelete)
            .orElseGet(() -> slots.deadTasks(Math.max(0, missing)).iterator());
    changes.eachTask(toDelete, changes::delete);
    List<List<Task>> survivors = List.of();
    if (!changes.isFull()) {
      survivors =
          missing < 0 ? slots.scaleDown().bestFirst(0, replicas) : List.copyOf(slots.live());
    }
    return new Plan(service, survivors, toDelete, changes.nowNanos());
  }

  private SlotTable slots(Changes changes, Service service) {
    return unfinished.compute(
        service.getId(),
        (id, known) ->
            known != null && known.service().equals(service)
                ? known
                : new SlotTable(service, changes.view().tasksOfService(id), restarts));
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
      Service service, List<List<Task>> survivors, Iterator<String> toDelete, long nowNanos) {}
}
