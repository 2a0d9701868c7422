package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.Troubles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The {@link Diagnosis} of a swarm, which turns the conclusions of {@code explain} into reasons. It
 * needs no recorded history.
 *
 * @param committed the newest committed objects; a manager that has just restarted has older ones
 */
public record SwarmDiagnosis(SimWorld world, Supplier<Optional<StoreView>> committed)
    implements Diagnosis {
  @Override
  public Optional<FactReason> ofNode(String node) {
    return new Troubles(world).ofNode(node);
  }

  @Override
  public boolean hasNothingToDrain(String node) {
    Optional<StoreView> store = committed.get();
    return store.isPresent()
        && store.get().all(ObjectKind.NODE).stream()
            .filter(one -> one.getDescription().getHostname().equals(node))
            .flatMap(one -> store.get().tasksOfNode(one.getId()).stream())
            .noneMatch(task -> task.getDesiredStateValue() <= TaskState.RUNNING_VALUE);
  }

  @Override
  public List<FactReason> ofShortfall(String workload, Goal goal) {
    Optional<StoreView> store = committed.get();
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

  @Override
  public boolean isRollingOut(String workload) {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    ofShortfall(workload, Goal.UPDATED).forEach(reason -> kinds.add(reason.kind()));
    if (!Collections.disjoint(kinds, EnumSet.range(Kind.UNPLACED, Kind.UNALLOCATED))) {
      return false;
    }
    // A task that fails again and again is always about to start.
    boolean fails = kinds.contains(Kind.EXITED) || kinds.contains(Kind.CANNOT_START);
    return kinds.contains(Kind.ROLLING_OUT) || (kinds.contains(Kind.STARTING) && !fails);
  }

  @Override
  public boolean awaitsFailure(String workload, long withinNanos) {
    List<ContainerLifecycle> all =
        new Troubles(world)
            .containersOf(task -> task.getServiceAnnotations().getName().equals(workload));
    boolean released = latestRelease(workload).isPresent();
    var ended = new HashSet<List<Object>>();
    all.stream().filter(one -> !one.runs()).forEach(one -> ended.add(slotAndVersion(one.task())));
    for (ContainerLifecycle one : all) {
      boolean sickens =
          one.willTurnUnhealthy(withinNanos)
              && one.container().orElseThrow().health() != Container.Health.NONE;
      if (one.runs() && one.isStopping()) {
        return true;
      } else if ((sickens || one.willExit(withinNanos, released))
          && !ended.contains(slotAndVersion(one.task()))) {
        return true;
      }
    }
    return false;
  }

  private static List<Object> slotAndVersion(Task task) {
    return List.of(task.getSlot() == 0 ? task.getNodeId() : task.getSlot(), task.getSpecVersion());
  }

  @Override
  public Optional<String> latestRelease(String workload) {
    Optional<Service> found =
        committed.get().flatMap(store -> store.named(ObjectKind.SERVICE, workload));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Service service = found.get();
    if (service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED) {
      return Optional.of("its latest release is being rolled back");
    } else if (!service.hasPreviousSpec()
        || service.getPreviousSpec().getTask().equals(service.getSpec().getTask())) {
      return Optional.empty();
    }
    return Optional.of(
        Diagnosis.release(image(service.getPreviousSpec()), image(service.getSpec())));
  }

  private static String image(ServiceSpec spec) {
    return spec.getTask().getContainer().getImage().replaceFirst("@sha256:.*", "");
  }

  private List<ContainerLifecycle> containersOf(String service) {
    return new Troubles(world)
        .containersOf(task -> task.getServiceAnnotations().getName().equals(service)).stream()
            .filter(ContainerLifecycle::runs)
            .toList();
  }

  /** Adds why a container was stopped, which managers learn only from the agent's next report. */
  private static FactReason withStopCause(FactReason reason, Task task, Troubles troubles) {
    if (reason.kind() != Kind.EXITED || !reason.quote().isEmpty()) {
      return reason;
    }
    return troubles.containersOf(one -> one.getId().equals(task.getId())).stream()
        .flatMap(one -> one.stopCause().stream())
        .findFirst()
        .map(cause -> reason.quoting("it was stopped for a " + cause))
        .orElse(reason);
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
        policies
            .reasons(task)
            .forEach(reason -> reasons.add(withStopCause(reason, task, troubles)));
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
