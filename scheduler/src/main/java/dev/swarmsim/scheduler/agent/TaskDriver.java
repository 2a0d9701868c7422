package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * State machine of one task on its node (SwarmKit, {@code agent/exec}). From assigned, accepted and
 * prepared, the task advances only if its desired state is higher. Preparing, starting and running
 * end on a container event, or when shutdown is desired.
 */
final class TaskDriver {
  /**
   * Delay between cancelling a wait for the container and acting on the new desired state
   * (SwarmKit, {@code agent/task.go}: a cancelled operation is retried).
   */
  static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Consumer<AgentEffect> effects;
  private final LongSupplier wallOffset;
  private Task task;

  /** Whether a stop is in progress. */
  private boolean stopping;

  /** Whether the task is no longer assigned and must be cleaned up. */
  private boolean leaving;

  /**
   * Creates a driver for a task in any state. It does nothing until {@link #advance} is called.
   *
   * @param effects receives the container commands
   * @param wallOffset how far the wall clock, which dates each status, is ahead of the monotonic
   *     one
   */
  TaskDriver(Task task, Consumer<AgentEffect> effects, LongSupplier wallOffset) {
    this.wallOffset = wallOffset;
    this.task = task;
    this.effects = effects;
  }

  /** Returns the task with its local status. */
  Task task() {
    return task;
  }

  /** Returns whether the task is unassigned and its container is removed. */
  boolean isGone() {
    return leaving && isFinished();
  }

  /** Applies a task update from the dispatcher but keeps the status, which the agent owns. */
  void assigned(long nowNanos, Task update) {
    leaving = false;
    boolean lower = update.getDesiredState().getNumber() < task.getDesiredState().getNumber();
    var desired = lower ? task.getDesiredState() : update.getDesiredState();
    task = update.toBuilder().setStatus(task.getStatus()).setDesiredState(desired).build();
    if (shouldStop() && isWaiting()) {
      stop(nowNanos, RETRY_NANOS);
    } else {
      advance(nowNanos);
    }
  }

  /** Stops and removes the container of a task that is no longer assigned. */
  void unassigned(long nowNanos) {
    leaving = true;
    if (isFinished()) {
      removeIfGone();
    } else {
      stop(nowNanos, 0);
    }
  }

  /**
   * Resumes the task after an agent restart and repeats any interrupted operation.
   *
   * @param exitCode the exit code of containers that were running; empty if they kept running
   */
  void resume(long nowNanos, OptionalInt exitCode) {
    boolean ran = isIn(TaskState.STARTING) || isIn(TaskState.RUNNING);
    if (ran && exitCode.isPresent()) {
      exited(nowNanos, exitCode.getAsInt(), "");
    } else if (!shouldStop() && isIn(TaskState.PREPARING)) {
      effects.accept(new AgentEffect.Prepare(task));
    } else if (!shouldStop() && isIn(TaskState.STARTING)) {
      effects.accept(new AgentEffect.Start(task));
    }
    advance(nowNanos);
  }

  /** Moves the task toward its desired state until it has to wait for the container. */
  void advance(long nowNanos) {
    if (isFinished()) {
      return;
    }
    if (shouldStop()) {
      stop(nowNanos, 0);
      return;
    }
    while (isBelowDesired()) {
      switch (task.getStatus().getState()) {
        case NEW, PENDING, ASSIGNED -> transition(nowNanos, TaskState.ACCEPTED, "accepted");
        case ACCEPTED -> {
          transition(nowNanos, TaskState.PREPARING, "preparing");
          effects.accept(new AgentEffect.Prepare(task));
        }
        case PREPARED -> {
          transition(nowNanos, TaskState.STARTING, "starting");
          effects.accept(new AgentEffect.Start(task));
        }
        default -> {
          // Preparing, starting and running end on a container event.
          return;
        }
      }
    }
  }

  void prepared(long nowNanos) {
    if (isIn(TaskState.PREPARING) && !stopping) {
      transition(nowNanos, TaskState.PREPARED, "prepared");
      advance(nowNanos);
    }
  }

  void started(long nowNanos, ContainerEvent.Started event) {
    if (isIn(TaskState.STARTING) && !stopping) {
      task =
          task.toBuilder()
              .setStatus(
                  task.getStatus().toBuilder()
                      .setContainerId(event.containerId())
                      .addAllPorts(perAddressFamily(event.ports())))
              .build();
      transition(nowNanos, TaskState.RUNNING, "started");
      advance(nowNanos);
    }
  }

  /** Lists each port twice, for IPv4 and IPv6, as Docker does. */
  private static List<PortConfig> perAddressFamily(List<PortConfig> ports) {
    return ports.stream().flatMap(port -> Stream.of(port, port)).toList();
  }

  /** Handles a fatal error: the task is rejected if it was not yet starting, else failed. */
  void failed(long nowNanos, String reason) {
    if (isFinished() || stopping) {
      return;
    }
    boolean before = task.getStatus().getState().getNumber() < TaskState.STARTING_VALUE;
    end(nowNanos, before ? TaskState.REJECTED : TaskState.FAILED, reason);
  }

  void exited(long nowNanos, int code, String reason) {
    if (isFinished() || task.getStatus().getState().getNumber() < TaskState.STARTING_VALUE) {
      return;
    }
    exitCode(code);
    if (shouldStop()) {
      shutDown(nowNanos);
    } else if (code == 0) {
      transition(nowNanos, TaskState.COMPLETE, "finished");
    } else {
      String detail = reason.isEmpty() ? "" : ": " + reason;
      end(nowNanos, TaskState.FAILED, TaskError.EXIT + " (" + code + ")" + detail);
    }
  }

  void stopped(long nowNanos, int code) {
    if (stopping && !isFinished()) {
      exitCode(code);
      shutDown(nowNanos);
    }
  }

  private void stop(long nowNanos, long afterNanos) {
    if (task.getStatus().getState().getNumber() < TaskState.PREPARING_VALUE) {
      shutDown(nowNanos);
    } else if (!stopping) {
      stopping = true;
      long graceNanos = Defaults.stopGracePeriodNanos(task.getSpec().getContainer());
      effects.accept(new AgentEffect.Stop(task, afterNanos, graceNanos));
    }
  }

  private void shutDown(long nowNanos) {
    transition(nowNanos, TaskState.SHUTDOWN, "shutdown");
    removeIfGone();
  }

  private void removeIfGone() {
    if (isGone()) {
      effects.accept(new AgentEffect.Remove(task.getId()));
    }
  }

  private boolean shouldStop() {
    return stopping || leaving || task.getDesiredState().getNumber() >= TaskState.SHUTDOWN_VALUE;
  }

  /** Returns whether the task is waiting for a container event. */
  private boolean isWaiting() {
    return isIn(TaskState.PREPARING) || isIn(TaskState.STARTING) || isIn(TaskState.RUNNING);
  }

  private boolean isFinished() {
    return task.getStatus().getState().getNumber() >= TaskState.COMPLETE_VALUE;
  }

  private boolean isBelowDesired() {
    return task.getStatus().getState().getNumber() < task.getDesiredState().getNumber();
  }

  private boolean isIn(TaskState state) {
    return task.getStatus().getState() == state;
  }

  private void transition(long nowNanos, TaskState state, String message) {
    put(task.getStatus().toBuilder().clearErr().setMessage(message), nowNanos, state);
  }

  /** Ends the task with an error and keeps the message of the state in which it occurred. */
  private void end(long nowNanos, TaskState state, String error) {
    put(task.getStatus().toBuilder().setErr(error), nowNanos, state);
  }

  private void exitCode(int code) {
    task =
        task.toBuilder()
            .setStatus(task.getStatus().toBuilder().setExitCode(code).clearPorts())
            .build();
  }

  private void put(TaskStatus.Builder status, long nowNanos, TaskState state) {
    status
        .clearAppliedAt()
        .clearAppliedBy()
        .setTimestamp(nowNanos + wallOffset.getAsLong())
        .setState(state);
    task = task.toBuilder().setStatus(status).build();
  }
}
