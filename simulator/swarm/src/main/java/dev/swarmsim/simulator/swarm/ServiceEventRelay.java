package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.run.cluster.WorkloadEvent;
import java.util.Locale;
import java.util.function.Consumer;

/** Reports the starts and failures of tasks and the states of updates, in docker's words. */
record ServiceEventRelay(Consumer<WorkloadEvent> listener) implements SwarmObserver {
  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.before().isEmpty() || event.after().isEmpty()) {
        continue;
      }
      if (event.kind() == ObjectKind.TASK) {
        taskChanged(event.as(ObjectKind.TASK), commit);
      } else if (event.kind() == ObjectKind.SERVICE) {
        StoreEvent<Service> change = event.as(ObjectKind.SERVICE);
        UpdateStatus.State state = change.object().getUpdateStatus().getState();
        if (state != change.before().orElseThrow().getUpdateStatus().getState()) {
          report(commit, change.object().getId(), "", state.name().toLowerCase(Locale.ROOT), false);
        }
      }
    }
  }

  private void taskChanged(StoreEvent<Task> change, StoreCommit commit) {
    Task task = change.object();
    TaskState before = change.before().orElseThrow().getStatus().getState();
    TaskState now = task.getStatus().getState();
    boolean exited = now == TaskState.FAILED || now == TaskState.COMPLETE;
    // An agent reports only the latest of several states, so STARTING may be skipped.
    if (before.getNumber() < TaskState.STARTING.getNumber()
        && (now == TaskState.STARTING || now == TaskState.RUNNING || exited)) {
      report(commit, task.getServiceId(), task.getId(), "start", false);
    }
    if (exited && now != before) {
      boolean unhealthy = TaskError.of(task.getStatus().getErr()) == TaskError.UNHEALTHY;
      // The tasks of a restart loop are one replica.
      String slot = task.getSlot() > 0 ? Long.toString(task.getSlot()) : task.getNodeId();
      report(commit, task.getServiceId(), slot, unhealthy ? "unhealthy" : "die", true);
    }
  }

  private void report(
      StoreCommit commit, String serviceId, String unit, String reason, boolean warning) {
    commit
        .store()
        .get(ObjectKind.SERVICE, serviceId)
        .map(ObjectKind.SERVICE::name)
        .ifPresent(name ->
            listener.accept(new WorkloadEvent(commit.timeNanos(), name, unit, reason, warning)));
  }
}
