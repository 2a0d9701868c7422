package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Runs at most one {@link RollingUpdate} per service. */
final class UpdateSupervisor {
  private final Transactor transactor;
  private final TaskFactory taskFactory;
  private final RestartSupervisor restarts;
  private final TreeMap<String, RollingUpdate> updates = new TreeMap<>();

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
    List<List<Task>> outdated = outdated(service, slots);
    if (!outdated.isEmpty()) {
      RollingUpdate update =
          new RollingUpdate(transactor, taskFactory, restarts, service, outdated, nowNanos);
      updates.put(service.getId(), update);
      update.begin();
    } else if (state == UpdateStatus.State.UPDATING
        || state == UpdateStatus.State.ROLLBACK_STARTED) {
      new UpdateProgress(transactor, service.getId()).completed();
    }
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

  private List<List<Task>> outdated(Service service, List<List<Task>> slots) {
    StoreView view = transactor.view();
    return slots.stream()
        .filter(
            slot ->
                slot.size() > 1
                    || Outdated.isOutdated(
                        service, slot.get(0), view.get(ObjectKind.NODE, slot.get(0).getNodeId())))
        .toList();
  }
}
