package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.cluster.reason.Diagnosis;
import dev.swarmsim.simulator.cluster.reason.FactReason;
import dev.swarmsim.simulator.cluster.reason.FactReason.Kind;
import dev.swarmsim.simulator.cluster.reason.UnitCause;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.Troubles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Passes the conclusions of {@code explain} on as reasons. It needs no recorded history. */
public record SwarmDiagnosis(SimWorld world, Supplier<Optional<StoreView>> liveStore)
    implements Diagnosis {
  @Override
  public Optional<FactReason> ofNode(String node) {
    return new Troubles(world).ofNode(node);
  }

  @Override
  public List<FactReason> ofShortfall(String workload, Goal goal) {
    Optional<StoreView> store = liveStore.get().or(world.groups()::latestStore);
    if (store.isEmpty()) {
      return List.of();
    }
    return store
        .get()
        .named(ObjectKind.SERVICE, workload)
        .map(service -> ofService(store.get(), service, goal))
        .orElse(List.of(Kind.NO_WORKLOAD.of(workload)));
  }

  @Override
  public boolean awaitsProbes(String workload) {
    return containersOf(workload).stream().anyMatch(ContainerLifecycle::isTurningUnhealthy);
  }

  private List<ContainerLifecycle> containersOf(String service) {
    return new Troubles(world)
        .containersOf(task -> task.getServiceAnnotations().getName().equals(service)).stream()
            .filter(ContainerLifecycle::runs)
            .toList();
  }

  private List<FactReason> ofService(StoreView store, Service service, Goal goal) {
    var names = new TaskReasons(store);
    var newest = new TreeMap<String, Task>();
    store.tasksOfService(service.getId()).stream()
        .filter(task -> task.getDesiredState() != TaskState.REMOVE)
        .sorted(Comparator.comparingLong(task -> task.getMeta().getCreatedAt()))
        .forEach(task -> newest.put(names.name(task), task));
    var troubles = new Troubles(world);
    var now = new StoreCommit(world.nowNanos(), "", 0, 0, List.of(), store);
    var policies =
        new PolicyDiagnosis(now, new UpdateHistories(), troubles.ofTasks(), troubles.silentNodes());
    var reasons = new ArrayList<FactReason>();
    for (Task task : newest.values()) {
      boolean unready = goal != Goal.RUNNING && task.getStatus().getState() != TaskState.RUNNING;
      if (unready || !troubles.runs(names.nodeName(task.getNodeId()), task)) {
        reasons.addAll(policies.reasons(task));
      }
    }
    String name = ObjectKind.SERVICE.name(service);
    // The managers learn of an unhealthy container only once it has been stopped.
    if (goal != Goal.RUNNING
        && containersOf(name).stream()
            .anyMatch(
                one -> one.container().orElseThrow().health() == Container.Health.UNHEALTHY)) {
      reasons.add(Kind.NOT_READY.of(name).quoting("it fails its health check"));
    }
    if (goal == Goal.UPDATED) {
      List<UnitCause> update = UpdateDiagnosis.ofUnfinished(service, now).stream().toList();
      reasons.addAll(UnitCause.reasons(update, name, ""));
    }
    return reasons;
  }
}
