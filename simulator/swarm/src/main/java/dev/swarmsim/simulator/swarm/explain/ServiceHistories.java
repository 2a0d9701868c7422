package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.explain.HistoryEvent;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records the history of each service by name: its changes, and which task stopped an update. */
final class ServiceHistories {
  private static final String NEVER_COMPLETED =
      "there was no task to replace, so the rollback is not marked as completed until the service"
          + " is changed again";

  private final Map<String, List<HistoryEvent>> byName = new TreeMap<>();

  /** Returns the history of a service; empty if it never existed. */
  List<HistoryEvent> of(String name) {
    return List.copyOf(byName.getOrDefault(name, List.of()));
  }

  /** Returns the sorted names of all services, including removed ones. */
  List<String> names() {
    return List.copyOf(byName.keySet());
  }

  void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.SERVICE).ifPresent(about -> changed(commit, about));
    }
  }

  private void changed(StoreCommit commit, StoreEvent<Service> event) {
    Service service = event.object();
    List<HistoryEvent> events =
        byName.computeIfAbsent(
            service.getSpec().getAnnotations().getName(), _ -> new ArrayList<>());
    long now = commit.timeNanos();
    if (event.after().isEmpty()) {
      events.add(new HistoryEvent(now, "removed", ""));
      return;
    }
    if (event.before().isEmpty()) {
      events.add(
          new HistoryEvent(
              now, commit.isImport() ? "imported" : "created", scale(service.getSpec())));
      status(commit, service).ifPresent(events::add);
      return;
    }
    Service before = event.before().get();
    if (!before.getSpec().equals(service.getSpec())) {
      events.add(new HistoryEvent(now, "updated", difference(before.getSpec(), service.getSpec())));
    }
    if (before.getUpdateStatus().getState() != service.getUpdateStatus().getState()) {
      status(commit, service).ifPresent(events::add);
    }
  }

  private static String scale(ServiceSpec spec) {
    return switch (spec.getModeCase()) {
      case REPLICATED -> Quantities.count(spec.getReplicated().getReplicas(), "replica");
      case GLOBAL -> "one task for each node";
      case REPLICATED_JOB ->
          Quantities.count(spec.getReplicatedJob().getTotalCompletions(), "completion");
      case GLOBAL_JOB -> "one completion for each node";
      case MODE_NOT_SET -> "";
    };
  }

  private static String difference(ServiceSpec before, ServiceSpec after) {
    var changes = new ArrayList<String>();
    if (!scale(before).equals(scale(after))) {
      changes.add(scale(before) + " scaled to " + scale(after) + "; no task is replaced");
    }
    if (!before.getTask().equals(after.getTask())) {
      boolean placementOnly =
          before.getTask().toBuilder()
              .clearPlacement()
              .build()
              .equals(after.getTask().toBuilder().clearPlacement().build());
      changes.add(
          placementOnly
              ? "placement changed: only tasks whose node does not meet it are replaced"
              : "task template changed: every task is replaced");
    }
    if (!before.getEndpoint().equals(after.getEndpoint())) {
      changes.add("endpoint changed: every task is replaced");
    }
    return changes.isEmpty() ? "no change that replaces tasks" : String.join("; ", changes);
  }

  private static Optional<HistoryEvent> status(StoreCommit commit, Service service) {
    String message = service.getUpdateStatus().getMessage();
    if (message.isEmpty()) {
      return Optional.empty();
    }
    String why = isNeverCompleted(commit, service) ? NEVER_COMPLETED : culprit(commit, message);
    return Optional.of(new HistoryEvent(commit.timeNanos(), message, why));
  }

  /**
   * Detects a rollback that never completes. Missing tasks of a global service are created without
   * an updater, and only an updater marks a rollback as completed (SwarmKit, {@code global.go}).
   */
  private static boolean isNeverCompleted(StoreCommit commit, Service service) {
    return service.getSpec().hasGlobal()
        && service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED
        && commit.store().tasksOfService(service.getId()).stream()
            .noneMatch(task -> task.getDesiredStateValue() <= TaskState.RUNNING_VALUE);
  }

  /** Describes the task that stopped an update, which Docker's message names only by id. */
  private static String culprit(StoreCommit commit, String message) {
    String id = message.substring(message.lastIndexOf(' ') + 1);
    Optional<Task> task = commit.store().get(ObjectKind.TASK, id);
    if (task.isEmpty()) {
      return "";
    }
    var causes = new TaskReasons(commit.store());
    String error = task.get().getStatus().getErr();
    return "the task in question is %s on %s%s"
        .formatted(
            causes.name(task.get()),
            causes.nodeName(task.get().getNodeId()),
            error.isEmpty() ? "" : ", \"" + error + "\"");
  }
}
