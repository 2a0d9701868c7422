package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.orchestrator.Outdated;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.host.RunningTasks;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts the ready containers of a service whose tasks need no update. It reads a machine again
 * only after its containers, its tasks or its node have changed, so the cost of a query depends on
 * the changes, not on the number of tasks.
 */
final class UpdatedTasks {
  /** The most services whose counts are cached. One more clears the cache. */
  private static final int MAX_SERVICES = 100;

  private static final class Count {
    private final Map<Machine, Integer> byMachine = new HashMap<>();
    private final Set<Machine> changed = new LinkedHashSet<>();
    private int sum;
  }

  private final SimWorld world;

  /** By service id. */
  private final Map<String, Count> counts = new TreeMap<>();

  /** The machines of each task that is counted or outdated, by the id of its node. */
  private final Map<String, Set<Machine>> machines = new HashMap<>();

  private final Runnable forgetAfterMachinesChanged;

  /** Starts to follow a world's changes. Only runs that need the count pay for it. */
  UpdatedTasks(SimWorld world) {
    this.world = world;
    // The store can switch to another Raft group only when the machines change.
    this.forgetAfterMachinesChanged =
        world.queue().changes().ifChanged(EnumSet.of(WorldPart.MACHINES), this::forget);
    for (Machine machine : world.machines().all()) {
      machine.containers().tasks().runningCounts().listen((_, _) -> changed(machine));
    }
    world.groups().onCommit(this::committed);
  }

  private void forget() {
    counts.clear();
    machines.clear();
  }

  private void changed(Machine machine) {
    counts.values().forEach(count -> count.changed.add(machine));
  }

  private void committed(StoreEvent<?> event) {
    switch (event.object()) {
      case Service service -> counts.remove(service.getId());
      case Task task -> machines.getOrDefault(task.getNodeId(), Set.of()).forEach(this::changed);
      case Node node -> machines.getOrDefault(node.getId(), Set.of()).forEach(this::changed);
      default -> {}
    }
  }

  int of(Service service, Store store) {
    forgetAfterMachinesChanged.run();
    if (!counts.containsKey(service.getId())) {
      if (counts.size() == MAX_SERVICES) {
        forget();
      }
      counts.put(service.getId(), new Count());
      counts.get(service.getId()).changed.addAll(world.machines().all());
    }
    Count count = counts.get(service.getId());
    for (Machine machine : count.changed) {
      int now = countOn(machine, service, store);
      count.sum += now - Objects.requireNonNullElse(count.byMachine.put(machine, now), 0);
    }
    count.changed.clear();
    return count.sum;
  }

  private int countOn(Machine machine, Service service, Store store) {
    int updated = 0;
    for (Container container : machine.containers().tasks().all()) {
      if (container.task().getServiceId().equals(service.getId())
          && RunningTasks.isReady(container)) {
        String nodeId = container.task().getNodeId();
        machines.computeIfAbsent(nodeId, _ -> new LinkedHashSet<>()).add(machine);
        Optional<Task> task = store.get(ObjectKind.TASK, container.task().getId());
        if (task.isPresent()
            && !Outdated.isOutdated(service, task.get(), store.get(ObjectKind.NODE, nodeId))) {
          updated++;
        }
      }
    }
    return updated;
  }
}
