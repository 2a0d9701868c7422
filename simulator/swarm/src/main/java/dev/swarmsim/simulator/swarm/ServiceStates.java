package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.run.cluster.StoredState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Services and tasks in one manager's store, as every orchestrator shows them. */
final class ServiceStates {

  private final StoreView store;
  private final Map<String, String> hostnames = new TreeMap<>();

  ServiceStates(StoreView store) {
    this.store = store;
    for (Node node : store.all(ObjectKind.NODE)) {
      hostnames.put(node.getId(), node.getDescription().getHostname());
    }
  }

  StoredState state() {
    var tasks = new ArrayList<>(store.all(ObjectKind.TASK));
    var running = new TreeMap<String, Integer>();
    for (Task task : tasks) {
      if (task.getStatus().getState() == TaskState.RUNNING
          && task.getDesiredState() == TaskState.RUNNING) {
        running.merge(task.getServiceId(), 1, Integer::sum);
      }
    }
    var services = new ArrayList<StoredState.WorkloadEntry>();
    for (Service service : store.all(ObjectKind.SERVICE)) {
      if (services.size() < StoredState.MAX_WORKLOADS) {
        services.add(service(service, running.getOrDefault(service.getId(), 0)));
      }
    }
    services.sort(Comparator.comparing(StoredState.WorkloadEntry::name));
    // Active tasks first; within a slot, the newest first.
    tasks.sort(
        Comparator.comparing((Task task) -> ended(task))
            .thenComparing(task -> task.getServiceAnnotations().getName())
            .thenComparingLong(Task::getSlot)
            .thenComparing(task -> hostnames.getOrDefault(task.getNodeId(), ""))
            .thenComparingLong(task -> -task.getStatus().getTimestamp()));
    return new StoredState(
        nodes(),
        services,
        store.all(ObjectKind.SERVICE).size() - services.size(),
        tasks.stream().limit(StoredState.MAX_UNITS).map(this::task).toList(),
        Math.max(0, tasks.size() - StoredState.MAX_UNITS));
  }

  private SortedMap<String, StoredState.NodeEntry> nodes() {
    var nodes = new TreeMap<String, StoredState.NodeEntry>();
    for (Node node : store.all(ObjectKind.NODE)) {
      nodes.put(
          node.getDescription().getHostname(),
          new StoredState.NodeEntry(
              word(node.getStatus().getState().name()),
              word(node.getSpec().getAvailability().name())));
    }
    return nodes;
  }

  private static boolean ended(Task task) {
    return task.getStatus().getState().getNumber() > TaskState.RUNNING_VALUE;
  }

  private static StoredState.WorkloadEntry service(Service service, int running) {
    ServiceSpec spec = service.getSpec();
    UpdateStatus.State update = service.getUpdateStatus().getState();
    return new StoredState.WorkloadEntry(
        spec.getAnnotations().getName(),
        ImageName.of(spec.getTask().getContainer().getImage()).tagged(),
        mode(spec),
        desiredTasks(spec),
        running,
        update == UpdateStatus.State.UNKNOWN ? "" : word(update.name()));
  }

  private static String mode(ServiceSpec spec) {
    return switch (spec.getModeCase()) {
      case REPLICATED -> "replicated";
      case GLOBAL -> "global";
      case REPLICATED_JOB -> "replicated job";
      case GLOBAL_JOB -> "global job";
      case MODE_NOT_SET -> "";
    };
  }

  /** Returns the desired number of tasks; -1 for one per node. */
  private static long desiredTasks(ServiceSpec spec) {
    return switch (spec.getModeCase()) {
      case REPLICATED -> spec.getReplicated().getReplicas();
      case REPLICATED_JOB -> spec.getReplicatedJob().getTotalCompletions();
      case GLOBAL, GLOBAL_JOB, MODE_NOT_SET -> -1;
    };
  }

  private StoredState.UnitEntry task(Task task) {
    String node = hostnames.getOrDefault(task.getNodeId(), "");
    String service = task.getServiceAnnotations().getName();
    String message =
        task.getStatus().getErr().isEmpty()
            ? task.getStatus().getMessage()
            : task.getStatus().getErr();
    return new StoredState.UnitEntry(
        task.getId(),
        service + "." + (task.getSlot() > 0 ? task.getSlot() : node),
        service,
        node,
        word(task.getStatus().getState().name()),
        word(task.getDesiredState().name()),
        task.getStatus().getTimestamp(),
        message,
        ended(task));
  }

  private static String word(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
