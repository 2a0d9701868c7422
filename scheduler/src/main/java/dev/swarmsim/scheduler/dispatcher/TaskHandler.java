package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.model.SwarmMessage.Assignments;
import dev.swarmsim.scheduler.model.SwarmMessage.AssignmentsAck;
import dev.swarmsim.scheduler.model.SwarmMessage.TaskStatusReply;
import dev.swarmsim.scheduler.model.SwarmMessage.TaskStatusRequest;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends assignments to agents and receives their status reports. Assignment changes are batched
 * until 100 ms pass without a new one, or until there are 100.
 */
final class TaskHandler {
  private static final long FLUSH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Transactor transactor;
  private final WriteBatch batch;
  private final DispatcherOutbox outbox;
  private final NodeTimers flushes = new NodeTimers();

  TaskHandler(Transactor transactor, WriteBatch batch, DispatcherOutbox outbox) {
    this.transactor = transactor;
    this.batch = batch;
    this.outbox = outbox;
  }

  long deadlineNanos() {
    return flushes.next();
  }

  // ---- Assignments

  /** Sends the complete assignment set for a newly opened session. */
  void opened(String nodeId, AgentSession session) {
    flushes.cancel(nodeId);
    assign(nodeId, session, session.assignments().complete(tasksOf(nodeId)));
  }

  /** Sends an empty assignment set. */
  void revokeAll(String nodeId, AgentSession session) {
    flushes.cancel(nodeId);
    assign(nodeId, session, session.assignments().complete(List.of()));
  }

  /** Queues a task change for the session of the task's node. */
  void changed(long nowNanos, AgentSession session, StoreEvent<Task> change) {
    Task task = change.object();
    var assignments = session.assignments();
    boolean matters =
        change.after().isPresent() ? assignments.put(task) : assignments.remove(task.getId());
    if (assignments.isFull()) {
      flush(task.getNodeId(), session);
    } else if (matters) {
      flushes.set(task.getNodeId(), nowNanos + FLUSH_NANOS);
    }
  }

  /** Returns the nodes whose pending changes are due to be sent. */
  List<String> due(long nowNanos) {
    return flushes.due(nowNanos);
  }

  void flush(String nodeId, AgentSession session) {
    flushes.cancel(nodeId);
    session.assignments().increment().ifPresent(increment -> assign(nodeId, session, increment));
  }

  /** Resends the complete set after a heartbeat if assignments appear to be lost. */
  void repair(String nodeId, AgentSession session) {
    session.repair(() -> tasksOf(nodeId)).ifPresent(complete -> assign(nodeId, session, complete));
  }

  /** Handles an agent's acknowledgement of an assignments message. */
  static void acknowledged(AgentSession session, AssignmentsAck ack) {
    if (session.id().equals(ack.getSessionId())) {
      session.acknowledged(ack.getSequence());
    }
  }

  private void assign(String nodeId, AgentSession session, Assignments assignments) {
    outbox.send(nodeId, session.address(), SwarmMessage.newBuilder().setAssignments(assignments));
  }

  private List<Task> tasksOf(String nodeId) {
    return transactor.view().tasksOfNode(nodeId);
  }

  // ---- Status reports

  /**
   * Handles a status report, rejecting all of it if it includes another node's task.
   *
   * @param sessionError the session error, if the agent's session is invalid
   */
  void reported(
      long nowNanos, String from, TaskStatusRequest request, Optional<ControlError> sessionError) {
    var error = sessionError.or(() -> foreign(request));
    if (error.isPresent()) {
      sendReply(from, request, error);
      return;
    }
    for (TaskStatusRequest.Update update : request.getUpdatesList()) {
      batch.task(nowNanos, update.getTaskId(), update.getStatus());
    }
    batch.whenWritten(
        nowNanos,
        written ->
            sendReply(
                from,
                request,
                written ? Optional.empty() : Optional.of(DispatcherErrors.notWritten())));
  }

  private Optional<ControlError> foreign(TaskStatusRequest request) {
    for (TaskStatusRequest.Update update : request.getUpdatesList()) {
      Optional<Task> task = transactor.view().get(ObjectKind.TASK, update.getTaskId());
      if (task.isPresent() && !task.get().getNodeId().equals(request.getNodeId())) {
        return Optional.of(DispatcherErrors.foreignTask());
      }
    }
    return Optional.empty();
  }

  private void sendReply(String address, TaskStatusRequest request, Optional<ControlError> error) {
    var reply =
        TaskStatusReply.newBuilder()
            .setSessionId(request.getSessionId())
            .setBatch(request.getBatch());
    error.ifPresent(reply::setError);
    outbox.send(request.getNodeId(), address, SwarmMessage.newBuilder().setTaskStatusReply(reply));
  }
}
