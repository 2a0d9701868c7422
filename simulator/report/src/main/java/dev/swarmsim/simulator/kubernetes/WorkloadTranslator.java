package dev.swarmsim.simulator.kubernetes;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Translates changes of services and tasks into {@link ClusterEvent}s. Jobs are ignored. */
final class WorkloadTranslator {
  private static final Pattern PULL_ERROR = Pattern.compile("(?i)image|pull|manifest|registry");

  private record Started(String service, String replica, String host, long timeNanos) {}

  private final KubernetesModel model;

  /** Running containers by task id. */
  private final Map<String, Started> containers = new TreeMap<>();

  /** Ids of the tasks that wait for resources, by service. */
  private final Map<String, Set<String>> pending = new TreeMap<>();

  WorkloadTranslator(KubernetesModel model) {
    this.model = model;
  }

  /** Registers the tasks that are already running. */
  void load(long timeNanos, StoreView store) {
    for (Task task : store.all(ObjectKind.TASK)) {
      if (isDesired(task)
          && !task.hasJobIteration()
          && task.getStatus().getState() == TaskState.RUNNING) {
        containers.put(task.getId(), started(timeNanos, store, task));
      }
    }
  }

  /** Drops the containers that end with their machine or daemon: these are not crashes. */
  void machinesChanged(WorldChange change) {
    containers
        .values()
        .removeIf(
            container -> {
              MachineState state = change.machines().get(container.host());
              return state == MachineState.OFF || state == MachineState.WITHOUT_ENGINE;
            });
  }

  /** Applies a fault that ends containers. Without quorum, no commit would report it. */
  void killed(long timeNanos, List<String> targets) {
    for (var all = containers.values().iterator(); all.hasNext(); ) {
      Started container = all.next();
      if (targets.contains(container.service()) || targets.contains(container.replica())) {
        all.remove();
        model.apply(
            timeNanos, new ClusterEvent.ContainerKilled(container.service(), container.replica()));
      }
    }
  }

  void serviceChanged(StoreCommit commit, StoreEvent<Service> event) {
    long time = commit.timeNanos();
    Service service = event.object();
    ServiceSpec spec = service.getSpec();
    String name = spec.getAnnotations().getName();
    if (!spec.hasReplicated() && !spec.hasGlobal()) {
      return;
    }
    if (event.before().isEmpty()) {
      model.logCause(time, name + " is created");
      return;
    }
    Service before = event.before().get();
    long replicas = spec.getReplicated().getReplicas();
    if (event.after().isEmpty()) {
      model.logCause(time, name + " is removed");
    } else if (replicas != before.getSpec().getReplicated().getReplicas()) {
      model.logCause(time, name + " is scaled to " + replicas);
    }
    if (event.after().isEmpty() || (spec.hasReplicated() && replicas == 0)) {
      model.apply(time, new ClusterEvent.ServiceRemoved(name));
      return;
    }
    UpdateStatus status = service.getUpdateStatus();
    boolean automatic =
        status.getState() == UpdateStatus.State.ROLLBACK_STARTED
            && !status.getMessage().startsWith("manually");
    if (!automatic && !spec.getTask().equals(before.getSpec().getTask())) {
      model.logCause(time, name + " is updated");
      model.apply(
          time,
          new ClusterEvent.RolloutStarted(
              name, spec.hasGlobal() ? OptionalLong.empty() : OptionalLong.of(replicas)));
    }
    if (service.hasUpdateStatus() && status.getState() != before.getUpdateStatus().getState()) {
      model.logSwarm(
          time,
          "update of "
              + name
              + ": "
              + status.getState().name().toLowerCase(Locale.ROOT).replace('_', ' '));
      if (status.getState() == UpdateStatus.State.COMPLETED && allRun(commit.store(), service)) {
        model.apply(time, new ClusterEvent.RolloutCompleted(name));
      }
    }
  }

  private static boolean allRun(StoreView store, Service service) {
    return store.tasksOfService(service.getId()).stream()
        .filter(WorkloadTranslator::isDesired)
        .allMatch(task -> task.getStatus().getState() == TaskState.RUNNING);
  }

  void taskChanged(StoreCommit commit, StoreEvent<Task> event) {
    Task task = event.object();
    if (task.hasJobIteration() || task.getServiceId().isEmpty()) {
      return;
    }
    boolean desired = event.after().isPresent() && isDesired(task);
    TaskState state = task.getStatus().getState();
    updatePending(
        commit.timeNanos(),
        task,
        desired
            && state == TaskState.PENDING
            && task.getStatus().getErr().contains("insufficient resources"));
    if (!desired) {
      containers.remove(task.getId());
    } else if (event.before().filter(old -> old.getStatus().getState() == state).isEmpty()) {
      commit
          .store()
          .get(ObjectKind.SERVICE, task.getServiceId())
          .ifPresent(service -> stateChanged(commit, service, task, event.before()));
    }
  }

  private void stateChanged(StoreCommit commit, Service service, Task task, Optional<Task> before) {
    long time = commit.timeNanos();
    String name = task.getServiceAnnotations().getName();
    TaskState state = task.getStatus().getState();
    String image = task.getSpec().getContainer().getImage();
    if (state == TaskState.STARTING || state == TaskState.RUNNING) {
      containers.computeIfAbsent(task.getId(), id -> started(time, commit.store(), task));
      model.apply(time, new ClusterEvent.ImagePulled(name, image, true));
      if (state == TaskState.RUNNING) {
        model.logSwarm(time, "a new task of " + name + " runs");
      }
    } else if (state == TaskState.REJECTED) {
      model.logSwarm(time, "a task of " + name + " is rejected");
      if (PULL_ERROR.matcher(task.getStatus().getErr()).find()) {
        model.apply(time, new ClusterEvent.ImagePulled(name, image, false));
      }
      failRollout(time, service, task);
    } else if (state == TaskState.FAILED || state == TaskState.COMPLETE) {
      model.logSwarm(time, "a task of " + name + " exits");
      // A container that exits immediately may never be reported as starting.
      boolean unseen =
          before
              .filter(old -> old.getStatus().getStateValue() < TaskState.STARTING_VALUE)
              .isPresent();
      Started container =
          unseen ? started(time, commit.store(), task) : containers.remove(task.getId());
      if (container != null) {
        model.apply(
            time,
            new ClusterEvent.ContainerExited(
                name, container.replica(), time - container.timeNanos()));
        failRollout(time, service, task);
      }
    }
  }

  private void failRollout(long timeNanos, Service service, Task task) {
    if (service.getUpdateStatus().getState() == UpdateStatus.State.UPDATING
        && task.getSpec().equals(service.getSpec().getTask())) {
      model.apply(
          timeNanos, new ClusterEvent.RolloutFailed(task.getServiceAnnotations().getName()));
    }
  }

  private void updatePending(long timeNanos, Task task, boolean waits) {
    String service = task.getServiceAnnotations().getName();
    Set<String> ids = pending.get(service);
    if (waits && pending.computeIfAbsent(service, name -> new TreeSet<>()).add(task.getId())) {
      model.logSwarm(timeNanos, "a task of " + service + " is pending: insufficient resources");
      model.apply(timeNanos, new ClusterEvent.OutOfResources(service));
    } else if (!waits && ids != null && ids.remove(task.getId()) && ids.isEmpty()) {
      pending.remove(service);
      model.apply(timeNanos, new ClusterEvent.ResourcesFound(service));
    }
  }

  private static Started started(long timeNanos, StoreView store, Task task) {
    String service = task.getServiceAnnotations().getName();
    String host =
        store
            .get(ObjectKind.NODE, task.getNodeId())
            .map(node -> node.getDescription().getHostname())
            .orElse("");
    return new Started(
        service, service + "." + (task.getSlot() == 0 ? host : task.getSlot()), host, timeNanos);
  }

  private static boolean isDesired(Task task) {
    return task.getDesiredStateValue() <= TaskState.RUNNING_VALUE;
  }
}
