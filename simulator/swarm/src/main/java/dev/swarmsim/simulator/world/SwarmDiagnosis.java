package dev.swarmsim.simulator.world;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.simulator.cluster.reason.Diagnosis;
import dev.swarmsim.simulator.cluster.reason.FactReason;
import dev.swarmsim.simulator.cluster.reason.FactReason.Kind;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.world.daemon.Daemon;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Why a node takes no part in a swarm, and why the slots of a service have no container. */
public record SwarmDiagnosis(SimWorld world) implements Diagnosis {
  /** Only this text of Docker tells a container that never ran from one that has exited. */
  private static final String START_FAILED = "starting container failed";

  @Override
  public Optional<FactReason> ofNode(String node) {
    return world.daemon(node).flatMap(SwarmDiagnosis::ofDaemon);
  }

  private static Optional<FactReason> ofDaemon(Daemon daemon) {
    long wallNanos = daemon.process().wallNanos();
    if (daemon.machine().certificate().filter(own -> !own.isValidAt(wallNanos)).isPresent()) {
      return Optional.of(Kind.CERTIFICATE_INVALID.of(daemon.hostname()));
    } else if (daemon.membership().isLocked()) {
      return Optional.of(Kind.LOCKED.of(daemon.hostname()));
    }
    return daemon.membership().error().map(Kind.NODE_FAILED.of(daemon.hostname())::quoting);
  }

  @Override
  public List<FactReason> ofMissingUnits(String workload) {
    Optional<Store> store = new WorldFacts(world).store().or(world.groups()::latestStore);
    if (store.isEmpty()) {
      return List.of();
    }
    Optional<Service> service = store.get().named(ObjectKind.SERVICE, workload);
    if (service.isEmpty()) {
      return List.of(Kind.NO_WORKLOAD.of(workload));
    }
    var slots = new TreeMap<String, List<Task>>();
    for (Task task : store.get().tasksOfService(service.get().getId())) {
      if (task.getDesiredState() != TaskState.REMOVE) {
        String slot = task.getSlot() > 0 ? Long.toString(task.getSlot()) : task.getNodeId();
        slots.computeIfAbsent(slot, unused -> new ArrayList<>()).add(task);
      }
    }
    var reasons = new ArrayList<FactReason>();
    for (List<Task> slot : slots.values()) {
      slot.sort(Comparator.comparingLong(task -> -task.getMeta().getCreatedAt()));
      if (!runs(store.get(), slot.getFirst())) {
        reasons.add(ofSlot(store.get(), slot, workload));
      }
    }
    return reasons;
  }

  /** If the newest task is only starting, the reason is the end of the one before it. */
  private FactReason ofSlot(Store store, List<Task> newestFirst, String service) {
    return newestFirst.stream()
        .limit(2)
        .flatMap(task -> ofTask(store, task, service).stream())
        .findFirst()
        .orElse(Kind.STARTING.of(service));
  }

  private Optional<FactReason> ofTask(Store store, Task task, String service) {
    TaskState state = task.getStatus().getState();
    String error = task.getStatus().getErr();
    if (state == TaskState.PENDING && !error.isEmpty()) {
      return Optional.of(Kind.UNPLACED.of(service).quoting(error));
    } else if (state == TaskState.NEW) {
      return Optional.of(Kind.UNALLOCATED.of(service));
    } else if (state == TaskState.REJECTED || error.startsWith(START_FAILED)) {
      return Optional.of(Kind.CANNOT_START.of(service).quoting(error));
    } else if (state == TaskState.FAILED || state == TaskState.COMPLETE) {
      return Optional.of(Kind.EXITED.of(service).quoting(error));
    }
    Optional<Machine> lost = machine(store, task).filter(this::isLost);
    if (lost.isPresent()) {
      return Optional.of(Kind.NODE_LOST.of(lost.get().hostname()));
    } else if (task.getDesiredStateValue() > TaskState.RUNNING_VALUE) {
      return Optional.of(Kind.REPLACING.of(service));
    }
    // The agent has not reported the end of a running task yet.
    return state == TaskState.RUNNING ? Optional.of(Kind.EXITED.of(service)) : Optional.empty();
  }

  private boolean isLost(Machine machine) {
    return !machine.up() || new WorldFacts(world).node(machine.hostname()) == Facts.NodeState.DOWN;
  }

  private boolean runs(Store store, Task task) {
    return machine(store, task)
        .filter(Machine::powered)
        .flatMap(machine -> machine.containers().tasks().of(task.getId()))
        .filter(container -> container.state().alive())
        .isPresent();
  }

  private Optional<Machine> machine(Store store, Task task) {
    return store
        .get(ObjectKind.NODE, task.getNodeId())
        .map(node -> node.getDescription().getHostname())
        .filter(world.names()::contains)
        .map(world::machine);
  }
}
