package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.allocator.AllocationExplanation;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.PlacementObstacle;
import dev.swarmsim.simulator.run.explain.TaskHistory;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import dev.swarmsim.simulator.swarm.world.Trouble;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Collects the conclusions of all policies for one query, and merges those that tasks share. */
final class PolicyDiagnosis {
  private final StoreCommit latest;
  private final Set<String> silentNodes;
  private final StoreView store;
  private final long nowNanos;
  private final UpdateHistories updates;
  private final Map<String, PlacementObstacle> obstacles;
  private final Function<Task, Optional<Trouble>> troubles;

  /** Cache for waiting tasks: each diagnosis scans the store, and a service may have thousands. */
  private final Map<WaitingGroup, List<UnitCause>> waiting = new LinkedHashMap<>();

  private record WaitingGroup(String serviceId, long specVersion, String nodeId, TaskState state) {}

  PolicyDiagnosis(
      StoreCommit latest,
      UpdateHistories updates,
      Function<Task, Optional<Trouble>> troubles,
      Set<String> silentNodes) {
    this.obstacles = TaskObstacles.of(latest.store(), silentNodes);
    this.troubles = troubles;
    this.silentNodes = silentNodes;
    this.latest = latest;
    this.store = latest.store();
    this.nowNanos = latest.timeNanos();
    this.updates = updates;
  }

  /**
   * Returns the conclusions for a service, given its tasks, oldest first; empty if it was removed.
   */
  List<Conclusion> ofService(String name, List<TaskHistory> tasks) {
    var conclusions = new ArrayList<Conclusion>();
    for (Service service : store.all(ObjectKind.SERVICE)) {
      if (ObjectKind.SERVICE.name(service).equals(name)) {
        PlacementDiagnosis.ofGlobal(store, service).ifPresent(conclusions::add);
        conclusions.addAll(ofSlots(tasks));
        updates
            .of(service.getId())
            .forEach(run -> conclusions.addAll(new UpdateDiagnosis(run, latest).conclusions()));
      }
    }
    return conclusions;
  }

  /**
   * Returns the conclusions for the newest task of each slot, given all their tasks, oldest first.
   */
  List<Conclusion> ofSlots(List<TaskHistory> tasks) {
    var newest = new LinkedHashMap<String, String>();
    tasks.forEach(task -> newest.put(task.name(), task.id()));
    var affected = new LinkedHashMap<Conclusion, List<String>>();
    newest.forEach((name, id) -> {
      for (UnitCause cause : store.get(ObjectKind.TASK, id).map(this::ofTask).orElse(List.of())) {
        affected.computeIfAbsent(cause.conclusion(), _ -> new ArrayList<>()).add(name);
      }
    });
    return affected.entrySet().stream()
        .map(entry -> entry.getKey().about(entry.getValue()))
        .toList();
  }

  /** Returns why the newest task of a slot has no container, or none that is ready. */
  List<FactReason> reasons(Task task) {
    var tasks = new TaskReasons(store);
    String service = task.getServiceAnnotations().getName();
    var reasons =
        new ArrayList<>(UnitCause.reasons(ofTask(task), service, tasks.nodeName(task.getNodeId())));
    Optional<FactReason> end = end(task);
    if (end.isEmpty()) {
      end = tasks.predecessor(task).flatMap(this::end);
      reasons.add(Kind.STARTING.of(service));
    }
    end.ifPresent(reasons::add);
    Kind ended = end.map(FactReason::kind).orElse(Kind.STARTING);
    // Only the latest end counts, not an earlier failure to start.
    reasons.removeIf(one -> one.kind() == Kind.CANNOT_START && one.kind() != ended);
    if (ended == Kind.EXITED
        && Defaults.restartDelayNanos(task.getSpec()) <= Defaults.RESTART_DELAY_NANOS) {
      // All phases of an ordinary restart are the same failure.
      reasons.removeIf(one -> one.kind() == Kind.RESTART_DELAY || one.kind() == Kind.STARTING);
    }
    return reasons;
  }

  /** Returns how a task without a container has ended; empty if it has yet to start. */
  private Optional<FactReason> end(Task task) {
    String service = task.getServiceAnnotations().getName();
    TaskState state = task.getStatus().getState();
    if (state == TaskState.REJECTED || state == TaskState.FAILED || state == TaskState.COMPLETE) {
      return Optional.of(failure(task).of(service).quoting(task.getStatus().getErr()));
    } else if (silentNodes.contains(task.getNodeId()) || isOnDownNode(store, task)) {
      return Optional.of(Kind.NODE_LOST.of(new TaskReasons(store).nodeName(task.getNodeId())));
    } else if (task.getDesiredStateValue() >= TaskState.SHUTDOWN_VALUE) {
      return Optional.of(Kind.REPLACING.of(service).quoting(drainOf(task)));
    }
    // The agent has not reported the end of a running task yet.
    return state == TaskState.RUNNING ? Optional.of(Kind.EXITED.of(service)) : Optional.empty();
  }

  private String drainOf(Task task) {
    return store
        .get(ObjectKind.NODE, task.getNodeId())
        .filter(node -> node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN)
        .map(node -> new TaskReasons(store).nodeName(node.getId()) + " is drained")
        .orElse("");
  }

  private static Kind failure(Task task) {
    boolean rejected = task.getStatus().getState() == TaskState.REJECTED;
    TaskError error = TaskError.of(task.getStatus().getErr());
    return rejected || error == TaskError.NOT_STARTED || error == TaskError.NO_ADDRESS
        ? Kind.CANNOT_START
        : Kind.EXITED;
  }

  static boolean isOnDownNode(StoreView store, Task task) {
    return store
        .get(ObjectKind.NODE, task.getNodeId())
        .filter(node -> node.getStatus().getState() == NodeStatus.State.DOWN)
        .isPresent();
  }

  private List<UnitCause> ofTask(Task task) {
    Optional<Service> service = store.get(ObjectKind.SERVICE, task.getServiceId());
    if (service.isEmpty() || task.getDesiredState() == TaskState.REMOVE) {
      return List.of();
    }
    var reasons = new TaskReasons(store);
    var conclusions = new ArrayList<UnitCause>();
    boolean desired = task.getDesiredStateValue() < TaskState.SHUTDOWN_VALUE;
    if (desired) {
      SpreadDiagnosis.of(store, service.get(), task)
          .forEach(spread -> conclusions.add(new UnitCause(Kind.PLACED, spread)));
    }
    Optional<Task> predecessor = reasons.predecessor(task);
    ofMachine(task)
        .map(own -> new UnitCause(failure(task), own))
        .or(() -> predecessor.flatMap(this::ofPredecessor))
        .ifPresent(conclusions::add);
    HealthDiagnosis.of(task, predecessor).ifPresent(conclusions::add);
    Optional<UnitCause> restart = RestartDiagnosis.of(reasons, service.get(), task, predecessor);
    restart.ifPresent(conclusions::add);
    boolean active = desired && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE;
    if (active && silentNodes.contains(task.getNodeId()) && !isOnDownNode(store, task)) {
      conclusions.add(unnoticed(reasons.nodeName(task.getNodeId())));
    }
    if (!task.getNodeId().isEmpty() && obstacles.containsKey(task.getId())) {
      conclusions.add(
          new UnitCause(Kind.NO_NODE_LEFT, obstacles.get(task.getId()).ofReplacement()));
    }
    // Another restart policy helps only if a new task finds a node.
    boolean abandoned = !desired && restart.isPresent() && reasons.lostNode(task, service.get());
    if (abandoned || (desired && task.getStatus().getStateValue() <= TaskState.PENDING_VALUE)) {
      conclusions.addAll(ofWaiting(service.get(), task));
    }
    return List.copyOf(conclusions);
  }

  private Optional<Conclusion> ofMachine(Task task) {
    return ServerDiagnosis.of(task).or(() -> troubles.apply(task).map(PolicyDiagnosis::conclusion));
  }

  private Optional<UnitCause> ofPredecessor(Task old) {
    return ofMachine(old).map(found -> new UnitCause(failure(old), found.ofPredecessor()));
  }

  private UnitCause unnoticed(String node) {
    long periodNanos =
        store.all(ObjectKind.CLUSTER).stream()
            .map(Defaults::heartbeatPeriodNanos)
            .findFirst()
            .orElse(Defaults.HEARTBEAT_PERIOD_NANOS);
    return new UnitCause(
        Kind.UNNOTICED,
        node + " sends no heartbeats, but is not marked as down yet",
        "--dispatcher-heartbeat " + GoDuration.format(periodNanos),
        "bring the node back; a shorter period detects a lost node sooner");
  }

  private List<UnitCause> ofWaiting(Service service, Task task) {
    TaskState state = task.getStatus().getState();
    return waiting.computeIfAbsent(
        new WaitingGroup(service.getId(), task.getSpecVersion(), task.getNodeId(), state),
        _ ->
            state == TaskState.NEW
                ? AllocationDiagnosis.of(store, AllocationExplanation.of(store, task))
                : PlacementDiagnosis.ofPending(store, service, task, nowNanos));
  }

  static Conclusion conclusion(Trouble trouble) {
    return new Conclusion(trouble.effect(), trouble.cause(), trouble.cure());
  }
}
