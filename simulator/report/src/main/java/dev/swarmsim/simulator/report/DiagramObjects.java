package dev.swarmsim.simulator.report;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the rows about nodes, services and unfinished tasks, as the managers store them. */
final class DiagramObjects {
  private final DiagramRows rows;
  private long group = -1;
  private long term = -1;

  DiagramObjects(DiagramRows rows) {
    this.rows = rows;
  }

  /** Returns the Raft group whose objects are recorded; -1 for none. */
  long group() {
    return group;
  }

  /** Replaces all objects with those of a store. */
  void load(StoreView store, long storeGroup) {
    group = storeGroup;
    load("node", store.all(ObjectKind.NODE), Node::getId, this::write);
    load("service", store.all(ObjectKind.SERVICE), Service::getId, this::write);
    load("task", store.all(ObjectKind.TASK), Task::getId, task -> write(task, store));
  }

  private <T> void load(String kind, List<T> objects, Function<T, String> id, Consumer<T> writer) {
    rows.retain(kind, objects.stream().map(id).collect(Collectors.toSet()));
    objects.forEach(writer);
  }

  /**
   * Applies a commit, unless a forced new cluster has replaced its group.
   *
   * @return the nodes on which a task has started or ended
   */
  Set<String> committed(StoreCommit commit, long commitGroup) {
    var nodes = new TreeSet<String>();
    if (commitGroup < group) {
      return nodes;
    }
    if (commitGroup > group || commit.term() != term) {
      term = commit.term();
      load(commit.store(), commitGroup);
    }
    for (StoreEvent<?> event : commit.events()) {
      boolean removed = event.after().isEmpty();
      switch (event.object()) {
        case Node node when removed -> rows.remove("node", node.getId());
        case Service service when removed -> rows.remove("service", service.getId());
        case Task task when removed -> rows.remove("task", task.getId());
        case Node node -> write(node);
        case Service service -> write(service);
        case Task task -> {
          write(task, commit.store());
          if (task.getStatus().getStateValue() >= TaskState.RUNNING_VALUE) {
            nodes.add(TaskRecorder.host(commit.store(), task.getNodeId()));
          }
        }
        default -> {}
      }
    }
    return nodes;
  }

  private void write(Node node) {
    rows.set(
        "node",
        node.getId(),
        new JsonObject()
            .put("name", node.getDescription().getHostname())
            .put("role", DiagramRecorder.word(node.getRole()))
            .put("status", DiagramRecorder.word(node.getStatus().getState()))
            .put("availability", DiagramRecorder.word(node.getSpec().getAvailability()))
            .putIfAny("zone", node.getSpec().getAnnotations().getLabelsOrDefault("zone", ""))
            .build());
  }

  private void write(Service service) {
    ServiceSpec spec = service.getSpec();
    rows.set(
        "service",
        service.getId(),
        new JsonObject()
            .put("name", spec.getAnnotations().getName())
            .put("image", ImageName.of(spec.getTask().getContainer().getImage()).tagged())
            .put("mode", DiagramRecorder.word(spec.getModeCase()))
            .put("replicas", spec.getReplicated().getReplicas())
            .put("update", DiagramRecorder.word(service.getUpdateStatus().getState()))
            .build());
  }

  private void write(Task task, StoreView store) {
    int state = task.getStatus().getStateValue();
    if (state > TaskState.RUNNING_VALUE) {
      rows.remove("task", task.getId());
      return;
    }
    String waiting = state <= TaskState.PENDING_VALUE ? "pending" : "starting";
    rows.set(
        "task",
        task.getId(),
        new JsonObject()
            .put("service", task.getServiceAnnotations().getName())
            .put("slot", task.getSlot() > 0 ? Long.toString(task.getSlot()) : task.getNodeId())
            .put("node", TaskRecorder.host(store, task.getNodeId()))
            .put("state", state == TaskState.RUNNING_VALUE ? "running" : waiting)
            .put("desired", task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE)
            .putIfAny("error", task.getStatus().getErr())
            .build());
  }
}
