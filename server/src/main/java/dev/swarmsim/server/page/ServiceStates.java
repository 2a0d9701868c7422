package dev.swarmsim.server.page;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Services and tasks in one manager's store, as JSON for the page. */
final class ServiceStates {
  private static final int MAX_SERVICES = 100;
  private static final int MAX_TASKS = 400;

  private final SimStage stage;
  private final StoreView store;
  private final Map<String, String> hostnames = new TreeMap<>();

  ServiceStates(SimStage stage, StoreView store) {
    this.stage = stage;
    this.store = store;
    for (Node node : store.all(ObjectKind.NODE)) {
      hostnames.put(node.getId(), node.getDescription().getHostname());
    }
  }

  void into(JsonObject state) {
    var tasks = new ArrayList<>(store.all(ObjectKind.TASK));
    var running = new TreeMap<String, Integer>();
    for (Task task : tasks) {
      if (task.getStatus().getState() == TaskState.RUNNING
          && task.getDesiredState() == TaskState.RUNNING) {
        running.merge(task.getServiceId(), 1, Integer::sum);
      }
    }
    var services = new ArrayList<Map<String, Object>>();
    for (Service service : store.all(ObjectKind.SERVICE)) {
      if (services.size() < MAX_SERVICES) {
        services.add(service(service, running.getOrDefault(service.getId(), 0)));
      }
    }
    services.sort(Comparator.comparing(service -> service.get("name").toString()));
    // Active tasks first; within a slot, the newest first.
    tasks.sort(
        Comparator.comparing((Task task) -> ended(task))
            .thenComparing(task -> task.getServiceAnnotations().getName())
            .thenComparingLong(Task::getSlot)
            .thenComparing(task -> hostnames.getOrDefault(task.getNodeId(), ""))
            .thenComparingLong(task -> -task.getStatus().getTimestamp()));
    state
        .put("services", services)
        .put("moreServices", Math.max(0, store.all(ObjectKind.SERVICE).size() - services.size()))
        .put("tasks", tasks.stream().limit(MAX_TASKS).map(this::task).toList())
        .put("moreTasks", Math.max(0, tasks.size() - MAX_TASKS));
  }

  private static boolean ended(Task task) {
    return task.getStatus().getState().getNumber() > TaskState.RUNNING_VALUE;
  }

  private static Map<String, Object> service(Service service, int running) {
    ServiceSpec spec = service.getSpec();
    UpdateStatus.State update = service.getUpdateStatus().getState();
    return new JsonObject()
        .put("name", spec.getAnnotations().getName())
        .put("image", ImageName.of(spec.getTask().getContainer().getImage()).tagged())
        .put("mode", mode(spec))
        .put("wanted", desiredTasks(spec))
        .put("running", running)
        .put("update", update == UpdateStatus.State.UNKNOWN ? "" : word(update.name()))
        .build();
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

  private Map<String, Object> task(Task task) {
    String node = hostnames.getOrDefault(task.getNodeId(), "");
    String service = task.getServiceAnnotations().getName();
    String message =
        task.getStatus().getErr().isEmpty()
            ? task.getStatus().getMessage()
            : task.getStatus().getErr();
    return new JsonObject()
        .put("id", task.getId())
        .put("name", service + "." + (task.getSlot() > 0 ? task.getSlot() : node))
        .put("service", service)
        .put("node", node)
        .put("state", word(task.getStatus().getState().name()))
        .put("desired", word(task.getDesiredState().name()))
        .put("nanos", task.getStatus().getTimestamp() - stage.beganNanos())
        .put("message", message)
        .put("ended", ended(task))
        .build();
  }

  private static String word(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
