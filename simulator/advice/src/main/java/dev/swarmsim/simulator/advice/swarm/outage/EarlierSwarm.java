package dev.swarmsim.simulator.advice.swarm.outage;

import static dev.swarmsim.simulator.advice.swarm.outage.DockerEventLines.attribute;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.advice.outage.EventImport;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reconstructs a swarm from the old values in its events, and from its history of tasks. */
final class EarlierSwarm {
  private final SwarmFile later;
  private final Consumer<String> assumptions;
  private final StoreSnapshot.Builder objects;

  /** By an object's id and a field, its value before the first change. */
  private final Map<String, String> oldValues = new TreeMap<>();

  private boolean hadElection;
  private long startNanos = Long.MAX_VALUE;

  EarlierSwarm(SwarmFile later, List<RealEvent> events, Consumer<String> assumptions) {
    this.later = later;
    this.assumptions = assumptions;
    this.objects = later.capture().objects().toBuilder();
    for (RealEvent event : events) {
      hadElection |= attribute(event, "state.new").equals("unknown");
      for (String field : List.of("state", "availability", "replicas", "image")) {
        String old = attribute(event, field + ".old");
        // A node that joins begins as unknown.
        if (!old.isEmpty() && !old.equals("unknown")) {
          oldValues.putIfAbsent(event.object() + " " + field, old);
          startNanos = Math.min(startNanos, event.nanos() - SECOND_NANOS);
        }
      }
    }
  }

  Optional<EventImport.Start> start() {
    if (oldValues.isEmpty()) {
      return Optional.empty();
    }
    objects.getNodesBuilderList().forEach(this::rewindNode);
    objects.getServicesBuilderList().forEach(this::rewindService);
    rewindTasks();
    return Optional.of(
        new EventImport.Start(
            later.with(later.capture().with(objects.build(), List.of())), startNanos));
  }

  private String old(String id, String field) {
    return oldValues.getOrDefault(id + " " + field, "");
  }

  private void rewindNode(Node.Builder node) {
    String name = later.machine(node.getId());
    if (hadElection && node.getManagerStatus().getLeader()) {
      assumptions.accept("the first manager by name was the leader");
      node.getManagerStatusBuilder().setLeader(false);
    }
    String state = old(node.getId(), "state");
    boolean up = state.equals("ready");
    if (!state.isEmpty() && up != (node.getStatus().getState() == NodeStatus.State.READY)) {
      assumptions.accept(name + " was " + (up ? "ready" : "down"));
      node.getStatusBuilder()
          .setState(up ? NodeStatus.State.READY : NodeStatus.State.DOWN)
          .clearMessage();
      if (node.hasManagerStatus()) {
        node.getManagerStatusBuilder()
            .setReachability(
                up ? ManagerStatus.Reachability.REACHABLE : ManagerStatus.Reachability.UNREACHABLE);
      }
    }
    String availability = old(node.getId(), "availability");
    if (availability.matches("active|pause|drain")
        && !availability.equals(Prose.word(node.getSpec().getAvailability()))) {
      assumptions.accept(name + " had the availability " + availability);
      node.getSpecBuilder()
          .setAvailability(NodeSpec.Availability.valueOf(availability.toUpperCase(Locale.ROOT)));
    }
  }

  private void rewindService(Service.Builder service) {
    String name = service.getSpec().getAnnotations().getName();
    String replicas = old(service.getId(), "replicas");
    if (replicas.matches("\\d{1,6}")) {
      assumptions.accept(name + " had " + Prose.count(Integer.parseInt(replicas), "replica"));
      service.getSpecBuilder().getReplicatedBuilder().setReplicas(Integer.parseInt(replicas));
    }
    String image = old(service.getId(), "image");
    if (RealEvent.isImage(image)) {
      assumptions.accept(name + " had the image " + image);
      service
          .clearUpdateStatus()
          .getSpecBuilder()
          .getTaskBuilder()
          .getContainerBuilder()
          .setImage(image);
    }
  }

  /**
   * In each slot, the newest task from before the start runs again, unless it had ended by then.
   */
  private void rewindTasks() {
    long start = startNanos - RealEvent.nanosOf(VirtualClock.EPOCH);
    var tasks = new ArrayList<>(objects.getTasksList());
    tasks.removeIf(task -> task.getMeta().getCreatedAt() >= start);
    tasks.sort(Comparator.comparingLong(task -> -task.getMeta().getCreatedAt()));
    objects.clearTasks();
    var slots = new TreeSet<String>();
    for (Task task : tasks) {
      boolean newest =
          slots.add(
              task.getServiceId()
                  + " "
                  + (task.getSlot() > 0 ? Long.toString(task.getSlot()) : task.getNodeId()));
      Task.Builder earlier = task.toBuilder();
      if (newest
          && task.getMeta().getUpdatedAt() >= start
          && !task.getStatus().getContainerId().isEmpty()) {
        earlier
            .setDesiredState(TaskState.RUNNING)
            .getStatusBuilder()
            .setState(TaskState.RUNNING)
            .setTimestamp(task.getMeta().getCreatedAt())
            .clearErr()
            .clearExitCode();
      }
      objects.addTasks(earlier);
    }
    assumptions.accept(
        "the tasks ran where their history shows them, or else where the scheduler puts them");
  }
}
