package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.SwarmMessage.TaskStatusReply;
import dev.swarmsim.scheduler.model.SwarmMessage.TaskStatusRequest;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Reports the latest status of each task to the dispatcher. It batches changes for 100 ms, keeps
 * one request in flight, and retries until the dispatcher acknowledges it. A new session resends
 * every status.
 */
final class StatusReporter {
  private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TreeMap<String, TaskStatus> pending = new TreeMap<>();
  private TreeMap<String, TaskStatus> sent = new TreeMap<>();
  private long batch;

  /** Whether a session is open. */
  private boolean open;

  private boolean awaitsReply;

  /** Time of the next report or of the reply timeout; {@code Long.MAX_VALUE} when idle. */
  private long deadlineNanos = Long.MAX_VALUE;

  void changed(long nowNanos, String taskId, TaskStatus status) {
    pending.put(taskId, status);
    scheduleReport(nowNanos);
  }

  void sessionOpened(long nowNanos, List<Task> tasks) {
    sessionLost();
    open = true;
    for (Task task : tasks) {
      if (task.getStatus().getState().getNumber() > TaskState.ASSIGNED_VALUE) {
        pending.put(task.getId(), task.getStatus());
      }
    }
    scheduleReport(nowNanos);
  }

  void sessionLost() {
    open = false;
    awaitsReply = false;
    deadlineNanos = Long.MAX_VALUE;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  /** Returns the request that is due, if any. The caller sets the node and session ids. */
  Optional<TaskStatusRequest.Builder> wake(long nowNanos) {
    if (nowNanos < deadlineNanos) {
      return Optional.empty();
    }
    batch++;
    sent = new TreeMap<>(pending);
    awaitsReply = true;
    deadlineNanos = nowNanos + TIMEOUT_NANOS;
    var request = TaskStatusRequest.newBuilder().setBatch(batch);
    sent.forEach((taskId, status) ->
        request.addUpdates(
            TaskStatusRequest.Update.newBuilder().setTaskId(taskId).setStatus(status)));
    return Optional.of(request);
  }

  /** Handles a reply: success, a permanent rejection, or an error that calls for a retry. */
  void replied(long nowNanos, TaskStatusReply reply) {
    if (!awaitsReply || reply.getBatch() != batch) {
      return;
    }
    awaitsReply = false;
    deadlineNanos = Long.MAX_VALUE;
    if (reply.hasError() && reply.getError().getCode() != ControlError.Code.PERMISSION_DENIED) {
      deadlineNanos = nowNanos + RETRY_NANOS;
      return;
    }
    sent.forEach(pending::remove);
    scheduleReport(nowNanos);
  }

  private void scheduleReport(long nowNanos) {
    if (open && !awaitsReply && !pending.isEmpty() && deadlineNanos == Long.MAX_VALUE) {
      deadlineNanos = nowNanos + BATCH_NANOS;
    }
  }
}
