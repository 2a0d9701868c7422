package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks that every service has converged: each desired task is running, is pending with a reason,
 * or has recently replaced a task that exited.
 */
final class ServiceConvergence {
  /**
   * Time allowed for a replacement task to start, on top of its restart delay. Covers a minute for
   * the old task to stop and another for its node to be marked down.
   */
  private static final long REPLACEMENT_NANOS = TimeUnit.MINUTES.toNanos(3);

  private ServiceConvergence() {}

  /**
   * Describes the first service that has not converged; empty if all have.
   *
   * @param nowNanos the time on the managers' wall clocks
   */
  static Optional<String> problem(StoreView store, long nowNanos) {
    return store.all(ObjectKind.SERVICE).stream()
        .flatMap(service -> problem(store, service, nowNanos).stream())
        .findFirst();
  }

  private static Optional<String> problem(StoreView store, Service service, long nowNanos) {
    List<Task> tasks = store.tasksOfService(service.getId());
    List<Task> desired =
        tasks.stream()
            .filter(task -> task.getDesiredState().getNumber() <= TaskState.RUNNING_VALUE)
            .toList();
    long slots = desired.stream().map(Task::getSlot).distinct().count();
    if (keepsTasksAlive(service) && slots != service.getSpec().getReplicated().getReplicas()) {
      return Optional.of(
          "service %s has not converged: it has tasks in %d slots instead of %d"
              .formatted(
                  service.getSpec().getAnnotations().getName(),
                  slots,
                  service.getSpec().getReplicated().getReplicas()));
    }
    return desired.stream()
        .filter(task -> !explained(task, service, tasks, nowNanos))
        .findFirst()
        .map(task ->
            "service %s has not converged: a task with desired state %s is %s"
                .formatted(
                    service.getSpec().getAnnotations().getName(),
                    task.getDesiredState(),
                    task.getStatus().getState()));
  }

  private static boolean keepsTasksAlive(Service service) {
    return service.getSpec().hasReplicated()
        && Defaults.restartCondition(service.getSpec().getTask()) == RestartPolicy.Condition.ANY
        && service.getSpec().getTask().getRestart().getMaxAttempts() == 0;
  }

  private static boolean explained(Task task, Service service, List<Task> tasks, long nowNanos) {
    TaskState state = task.getStatus().getState();
    boolean waitsForAPort =
        state == TaskState.NEW && service.getSpec().getEndpoint().getPortsCount() > 0;
    // The scheduler writes no reason when it drops a task of an older spec version.
    boolean dropped =
        state == TaskState.PENDING
            && task.getNodeId().isEmpty()
            && task.getSpecVersion() < service.getSpecVersion();
    return state == TaskState.RUNNING
        || state == TaskState.COMPLETE
        || (state == TaskState.PENDING && !task.getStatus().getErr().isEmpty())
        || dropped
        || waitsForAPort
        || (isYoung(task, nowNanos)
            && tasks.stream().anyMatch(other -> replacedByItself(task, other)));
  }

  private static boolean isYoung(Task task, long nowNanos) {
    return nowNanos - task.getMeta().getCreatedAt()
        < Defaults.restartDelayNanos(task.getSpec()) + REPLACEMENT_NANOS;
  }

  /**
   * Returns whether the other task ended on its own in the same slot or, without slots, on the same
   * node.
   */
  private static boolean replacedByItself(Task task, Task other) {
    TaskState state = other.getStatus().getState();
    boolean samePlace =
        task.getSlot() == 0
            ? other.getNodeId().equals(task.getNodeId())
            : other.getSlot() == task.getSlot();
    return samePlace
        && (state == TaskState.FAILED
            || state == TaskState.REJECTED
            || state == TaskState.COMPLETE);
  }
}
