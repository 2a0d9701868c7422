package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.WorldCapture;
import dev.swarmsim.simulator.swarm.world.WorldFacts;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the swarm's objects and machines from a running world, with or without a quorum. */
final class SwarmProbe {
  private final SimWorld world;
  private final Map<String, Machine> machines = new HashMap<>();
  private StoreView store = new Store();
  private Set<String> members = Set.of();

  SwarmProbe(SimWorld world) {
    this.world = world;
  }

  SimWorld world() {
    return world;
  }

  /** Returns the leader's store, else a live manager's, else the last one seen. */
  StoreView store() {
    source().flatMap(world::objects).ifPresent(newest -> store = newest);
    return store;
  }

  /** Returns the node ids of the Raft members, from the same manager as {@link #store}. */
  Set<String> members() {
    source().ifPresent(manager -> members = WorldCapture.members(world, manager));
    return members;
  }

  private Optional<String> source() {
    return world.leader().or(() -> world.liveManagers().stream().findFirst());
  }

  /** Learns the node ids of machines that have joined since the last call. */
  void refresh() {
    for (Machine machine : world.machines().all()) {
      machine.saved().ifPresent(saved -> machines.put(saved.nodeId(), machine));
    }
  }

  Optional<Machine> machine(String nodeId) {
    return Optional.ofNullable(machines.get(nodeId));
  }

  /** Returns whether a daemon is running as this node. */
  boolean isUp(String nodeId) {
    return machine(nodeId)
        .filter(Machine::up)
        .flatMap(Machine::saved)
        .filter(saved -> saved.nodeId().equals(nodeId))
        .isPresent();
  }

  /** Returns whether a task runs, has passed its health check and is not being stopped. */
  boolean isRunning(Task task) {
    return task.getStatus().getState() == TaskState.RUNNING
        && SwarmState.isDesired(task)
        && container(task).isPresent();
  }

  /** Returns the task's container if it runs. */
  Optional<Container> container(Task task) {
    return machine(task.getNodeId())
        .filter(Machine::powered)
        .flatMap(machine -> machine.containers().tasks().of(task.getId()))
        .filter(container -> container.state() == Container.State.RUNNING);
  }

  boolean isWritable() {
    return new WorldFacts(world).writable();
  }

  /** Returns the lifecycle of a task's container, which may have exited. */
  Optional<ContainerLifecycle> lifecycle(Task task) {
    return machine(task.getNodeId())
        .map(Machine::containers)
        .flatMap(runtime -> runtime.tasks().of(task.getId()).flatMap(runtime::lifecycleOf));
  }

  /** Returns whether a task's container has a health check, from its service or its image. */
  boolean isProbed(Task task) {
    return container(task).filter(running -> running.health() != Container.Health.NONE).isPresent();
  }
}
