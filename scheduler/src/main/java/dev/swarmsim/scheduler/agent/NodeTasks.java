package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.SwarmMessage.Assignments;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Manages a node's tasks, with or without a connection to a manager (SwarmKit, {@code
 * agent/worker.go}).
 */
final class NodeTasks {
  private final TreeMap<String, TaskDriver> drivers = new TreeMap<>();
  private final Consumer<AgentEffect> effects;
  private final Reports reports;
  private final LongSupplier wallOffset;

  /** Callback for task status changes. */
  @FunctionalInterface
  interface Reports {
    void changed(long nowNanos, String taskId, TaskStatus status);
  }

  /**
   * Restores the tasks saved on disk.
   *
   * @param effects receives the container commands
   */
  NodeTasks(
      List<Task> saved, Consumer<AgentEffect> effects, Reports reports, LongSupplier wallOffset) {
    this.wallOffset = wallOffset;
    this.effects = effects;
    this.reports = reports;
    saved.forEach(task -> drivers.put(task.getId(), new TaskDriver(task, effects, wallOffset)));
  }

  /** Returns all tasks, ordered by id. */
  List<Task> tasks() {
    return drivers.values().stream().map(TaskDriver::task).toList();
  }

  void resume(long nowNanos, OptionalInt exitCode) {
    for (TaskDriver driver : List.copyOf(drivers.values())) {
      change(nowNanos, driver, () -> driver.resume(nowNanos, exitCode));
    }
  }

  /** Adds, updates and removes tasks according to an assignments message. */
  void assign(long nowNanos, Assignments assignments) {
    var leaving = new ArrayList<String>(assignments.getRemoveList());
    if (assignments.getComplete()) {
      var staying = new TreeSet<String>();
      assignments.getUpdateList().forEach(task -> staying.add(task.getId()));
      drivers.keySet().stream().filter(taskId -> !staying.contains(taskId)).forEach(leaving::add);
    }
    for (String taskId : leaving) {
      TaskDriver driver = drivers.get(taskId);
      if (driver != null) {
        change(nowNanos, driver, () -> driver.unassigned(nowNanos));
      }
    }
    assignments.getUpdateList().forEach(task -> put(nowNanos, task));
  }

  void container(long nowNanos, ContainerEvent event) {
    TaskDriver driver = drivers.get(event.taskId());
    if (driver != null) {
      change(nowNanos, driver, () -> dispatch(nowNanos, driver, event));
    }
  }

  private static void dispatch(long nowNanos, TaskDriver driver, ContainerEvent event) {
    switch (event) {
      case ContainerEvent.Prepared prepared -> driver.prepared(nowNanos);
      case ContainerEvent.PrepareFailed failed -> driver.failed(nowNanos, failed.reason());
      case ContainerEvent.Started started -> driver.started(nowNanos, started);
      case ContainerEvent.Failed failed -> driver.failed(nowNanos, failed.reason());
      case ContainerEvent.Exited exited -> driver.exited(nowNanos, exited.code(), exited.reason());
      case ContainerEvent.Stopped stopped -> driver.stopped(nowNanos, stopped.code());
    }
  }

  private void put(long nowNanos, Task task) {
    TaskDriver known = drivers.get(task.getId());
    if (known != null) {
      change(nowNanos, known, () -> known.assigned(nowNanos, task));
      return;
    }
    var driver = new TaskDriver(task, effects, wallOffset);
    drivers.put(task.getId(), driver);
    change(nowNanos, driver, () -> begin(nowNanos, driver));
  }

  /** Starts a new task. If it ran here before, its container was lost with the node's disk. */
  private static void begin(long nowNanos, TaskDriver driver) {
    Task task = driver.task();
    int state = task.getStatus().getState().getNumber();
    if (state == TaskState.PREPARING_VALUE) {
      driver.resume(nowNanos, OptionalInt.empty());
    } else if (state > TaskState.PREPARING_VALUE
        && task.getDesiredState().getNumber() < TaskState.SHUTDOWN_VALUE) {
      driver.failed(nowNanos, "No such container: " + Dns.containerName(task));
    } else {
      driver.advance(nowNanos);
    }
  }

  private void change(long nowNanos, TaskDriver driver, Runnable step) {
    TaskStatus before = driver.task().getStatus();
    step.run();
    Task task = driver.task();
    if (!task.getStatus().equals(before)) {
      reports.changed(nowNanos, task.getId(), task.getStatus());
    }
    if (driver.isGone()) {
      drivers.remove(task.getId());
    }
  }
}
