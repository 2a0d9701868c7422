package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports the coverage marks that are derived from a swarm's commits. */
record SwarmMarks(Consumer<String> marks) implements SwarmObserver {

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() == ObjectKind.TASK) {
        taskChanged(event.as(ObjectKind.TASK), commit);
      } else if (event.kind() == ObjectKind.NODE) {
        nodeChanged(event.as(ObjectKind.NODE));
      } else if (event.kind() == ObjectKind.SERVICE) {
        serviceChanged(event.as(ObjectKind.SERVICE));
      }
    }
  }

  private void nodeChanged(StoreEvent<Node> change) {
    boolean down = isDown(change.after());
    boolean wasDown = isDown(change.before());
    if (down && !wasDown) {
      marks.accept("node-down");
    } else if (wasDown && !down && change.after().isPresent()) {
      marks.accept("node-returns");
    }
  }

  private static boolean isDown(Optional<Node> node) {
    return node.isPresent() && node.get().getStatus().getState() == NodeStatus.State.DOWN;
  }

  private void serviceChanged(StoreEvent<Service> change) {
    if (change.before().isPresent() && change.after().isPresent()) {
      UpdateStatus.State now = change.object().getUpdateStatus().getState();
      if (now != change.before().get().getUpdateStatus().getState()) {
        updateChanged(now);
      }
    }
  }

  private void updateChanged(UpdateStatus.State now) {
    switch (now) {
      case PAUSED, ROLLBACK_PAUSED -> marks.accept("update-paused");
      case COMPLETED -> marks.accept("update-completed");
      case ROLLBACK_STARTED -> marks.accept("rollback");
      default -> {}
    }
  }

  private void taskChanged(StoreEvent<Task> change, StoreCommit commit) {
    Task task = change.object();
    if (change.before().isEmpty()) {
      boolean again = task.getSlot() != 0 && commit.store().tasksInSlotOf(task).size() > 1;
      if (again) {
        marks.accept("task-rescheduled");
      }
      if (commit
          .store()
          .get(ObjectKind.SERVICE, task.getServiceId())
          .filter(SwarmMarks::isUpdating)
          .isPresent()) {
        marks.accept("task-updated");
      }
    } else if (change.after().isPresent()) {
      if (isDesired(change.before().get())
          && !isDesired(task)
          && isDown(commit.store().get(ObjectKind.NODE, task.getNodeId()))) {
        marks.accept("eviction");
      }
      TaskState now = task.getStatus().getState();
      if (now != change.before().get().getStatus().getState()) {
        if (now == TaskState.FAILED || now == TaskState.REJECTED) {
          marks.accept("task-failed");
        } else if (now == TaskState.ORPHANED) {
          marks.accept("task-orphaned");
        }
      }
    }
  }

  private static boolean isDesired(Task task) {
    return task.getDesiredState().getNumber() <= TaskState.RUNNING.getNumber();
  }

  private static boolean isUpdating(Service service) {
    return service.getUpdateStatus().getState() == UpdateStatus.State.UPDATING;
  }
}
