package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Treats a stated default like an omitted one where the import cannot tell which a service has.
 * {@code docker service inspect} shows both alike; only a task shows its spec as it is stored.
 */
final class StatedDefaults {
  private final Map<String, ServiceSpec> imported = new HashMap<>();
  private final Set<String> shownByTask = new HashSet<>();

  StatedDefaults(StoreSnapshot objects, SwarmCapture capture) {
    if (!ImportGap.STATED_DEFAULTS.isIn(capture)) {
      return;
    }
    objects.getServicesList().forEach(service -> imported.put(service.getId(), service.getSpec()));
    if (!ImportGap.PLACEMENT.isIn(capture)) {
      objects.getTasksList().stream()
          .filter(task ->
              task.getSpec()
                  .getContainer()
                  .equals(imported.get(task.getServiceId()).getTask().getContainer()))
          .forEach(task -> shownByTask.add(task.getServiceId()));
    }
  }

  /** Replaces the parts of a request that differ from the imported spec only in such defaults. */
  void restoreIn(String serviceId, ServiceSpec.Builder request) {
    ServiceSpec known = imported.get(serviceId);
    if (known == null) {
      return;
    }
    ServiceSpec old = ServiceJson.withDefaults(known);
    ServiceSpec now = ServiceJson.withDefaults(request.build());
    if (old.getUpdate().equals(now.getUpdate())) {
      request.clearUpdate();
      if (known.hasUpdate()) {
        request.setUpdate(known.getUpdate());
      }
    }
    if (old.getRollback().equals(now.getRollback())) {
      request.clearRollback();
      if (known.hasRollback()) {
        request.setRollback(known.getRollback());
      }
    }
    // A request may still name the networks that the imported spec has by id.
    TaskSpec task =
        known.getTask().toBuilder()
            .clearNetworks()
            .addAllNetworks(now.getTask().getNetworksList())
            .build();
    if (!shownByTask.contains(serviceId)
        && ServiceJson.withDefaults(known.toBuilder().setTask(task).build())
            .getTask()
            .equals(now.getTask())) {
      request.setTask(task);
    }
  }
}
