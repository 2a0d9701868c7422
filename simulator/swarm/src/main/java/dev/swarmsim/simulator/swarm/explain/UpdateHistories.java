package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records the latest update of each service, and the rollback that followed it. */
final class UpdateHistories {
  private final Map<String, List<ObservedUpdate>> byService = new TreeMap<>();

  /** Returns the latest update and its rollback, as far as they exist. */
  List<ObservedUpdate> of(String serviceId) {
    return byService.getOrDefault(serviceId, List.of());
  }

  void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.SERVICE).ifPresent(this::serviceChanged);
      event.about(ObjectKind.TASK).ifPresent(change -> taskChanged(commit, change));
    }
  }

  private void taskChanged(StoreCommit commit, StoreEvent<Task> event) {
    List<ObservedUpdate> updates = of(event.object().getServiceId());
    if (!updates.isEmpty()) {
      updates.getLast().taskChanged(commit, event);
    }
  }

  private void serviceChanged(StoreEvent<Service> event) {
    Service service = event.object();
    if (event.before().isEmpty() || event.after().isEmpty()) {
      byService.remove(service.getId());
      return;
    }
    UpdateStatus status = service.getUpdateStatus();
    if (status.equals(event.before().get().getUpdateStatus())) {
      return;
    }
    List<ObservedUpdate> updates =
        byService.computeIfAbsent(service.getId(), _ -> new ArrayList<>());
    if (!updates.isEmpty()) {
      updates.getLast().ended(status);
    }
    boolean rollback = status.getState() == UpdateStatus.State.ROLLBACK_STARTED;
    if (rollback || status.getState() == UpdateStatus.State.UPDATING) {
      // Only an automatic rollback is explained by the update before it.
      if (ObservedUpdate.culprit(status).isEmpty()) {
        updates.clear();
      }
      updates.add(new ObservedUpdate(service, rollback));
    }
  }
}
