package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Runs at most one {@link RollingUpdate} per service. */
final class UpdateSupervisor {
  private final Transactor transactor;
  private final TaskFactory taskFactory;
  private final RestartSupervisor restarts;
  private final TreeMap<String, RollingUpdate> updates = new TreeMap<>();
  private final Set<String> toResume = new TreeSet<>();

  UpdateSupervisor(Transactor transactor, TaskFactory taskFactory, RestartSupervisor restarts) {
    this.transactor = transactor;
    this.taskFactory = taskFactory;
    this.restarts = restarts;
  }

  /**
   * Updates slots to the service's spec. A running update continues if it targets the same spec and
   * is cancelled otherwise. A paused service is skipped until the user updates it.
   *
   * @param slots the tasks of each slot, in update order
   */
  void update(Service service, List<List<Task>> slots, long nowNanos) {
    boolean resumed = toResume.remove(service.getId());
    RollingUpdate running = updates.get(service.getId());
    if (running != null && !running.isDone()) {
      if (running.targetsSpecOf(service)) {
        return;
      }
      running.cancel();
    }
    updates.remove(service.getId());
    UpdateStatus.State state = service.getUpdateStatus().getState();
    if (state == UpdateStatus.State.PAUSED || state == UpdateStatus.State.ROLLBACK_PAUSED) {
      return;
    }
    Set<String> awaited = resumed ? awaited(service) : Set.of();
    List<List<Task>> outdated = outdated(service, slots, awaited);
    if (!outdated.isEmpty()) {
      RollingUpdate update =
          new RollingUpdate(
              transactor, taskFactory, restarts, service, outdated, awaited, nowNanos);
      updates.put(service.getId(), update);
      update.begin();
    } else if (state == UpdateStatus.State.UPDATING
        || state == UpdateStatus.State.ROLLBACK_STARTED) {
      new UpdateProgress(transactor, service.getId()).completed();
    }
  }

  /** See {@link OrchestratorLoops#resumeUpdates}. */
  void resumeAll() {
    for (Service service : transactor.view().all(ObjectKind.SERVICE)) {
      UpdateStatus.State state = service.getUpdateStatus().getState();
      if (state == UpdateStatus.State.UPDATING || state == UpdateStatus.State.ROLLBACK_STARTED) {
        toResume.add(service.getId());
      }
    }
  }

  /** Returns the ids of the replacements that an update has created and that do not run yet. */
  private Set<String> awaited(Service service) {
    Map<Boolean, List<Task>> byOutdated =
        transactor.view().tasksOfService(service.getId()).stream()
            .collect(Collectors.partitioningBy(task -> isOutdated(service, task)));
    Set<String> replaced =
        byOutdated.get(true).stream()
            .map(UpdateSupervisor::slotName)
            .collect(Collectors.toCollection(TreeSet::new));
    return byOutdated.get(false).stream()
        .filter(task -> Tasks.isDesired(task) && replaced.contains(slotName(task)))
        .filter(task -> task.getStatus().getStateValue() < TaskState.RUNNING_VALUE)
        .map(Task::getId)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String slotName(Task task) {
    return task.getSlot() == 0 ? task.getNodeId() : Long.toString(task.getSlot());
  }

  void committed(long nowNanos, List<StoreEvent<?>> events) {
    if (updates.isEmpty()) {
      return;
    }
    for (StoreEvent<?> event : events) {
      event
          .about(ObjectKind.SERVICE)
          .filter(change -> change.after().isEmpty())
          .ifPresent(change -> forget(change.object().getId()));
      event.about(ObjectKind.TASK).ifPresent(this::taskChanged);
    }
    wake(nowNanos);
  }

  private void taskChanged(StoreEvent<Task> change) {
    RollingUpdate update = updates.get(change.object().getServiceId());
    if (update != null) {
      update.taskChanged(change);
    }
  }

  void wake(long nowNanos) {
    running().forEach(update -> update.advance(nowNanos));
  }

  long deadlineNanos() {
    if (updates.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long earliest = Long.MAX_VALUE;
    for (RollingUpdate update : updates.values()) {
      earliest = Math.min(earliest, update.deadlineNanos());
    }
    return earliest;
  }

  private void forget(String serviceId) {
    RollingUpdate running = updates.remove(serviceId);
    if (running != null) {
      running.cancel();
    }
  }

  private List<RollingUpdate> running() {
    updates.values().removeIf(RollingUpdate::isDone);
    return new ArrayList<>(updates.values());
  }

  /** Returns the slots to update: first those with an awaited task, then the outdated ones. */
  private List<List<Task>> outdated(Service service, List<List<Task>> slots, Set<String> awaited) {
    var begun = new ArrayList<List<Task>>();
    var outdated = new ArrayList<List<Task>>();
    for (List<Task> slot : slots) {
      if (!awaited.isEmpty() && slot.stream().map(Task::getId).anyMatch(awaited::contains)) {
        begun.add(slot);
      } else if (slot.size() > 1 || isOutdated(service, slot.getFirst())) {
        outdated.add(slot);
      }
    }
    begun.addAll(transactor.tieBreak().sorted(outdated, slot -> slotName(slot.getFirst())));
    return begun;
  }

  private boolean isOutdated(Service service, Task task) {
    return Outdated.isOutdated(
        service, task, transactor.view().get(ObjectKind.NODE, task.getNodeId()));
  }
}
