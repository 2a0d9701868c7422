package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import java.util.Optional;

/** Names the setting that prevents or delays the replacement of a task. */
final class RestartDiagnosis {
  private static final String FORCE = "; docker service update --force starts a new task now";

  private RestartDiagnosis() {}

  /** Diagnoses the newest task of a slot. */
  static Optional<UnitCause> of(
      TaskReasons reasons, Service service, Task task, Optional<Task> predecessor) {
    if (task.getDesiredState() == TaskState.PREPARED) {
      return predecessor.flatMap(old -> delayed(reasons, task, old));
    }
    boolean perNode = service.getSpec().hasGlobal() || service.getSpec().hasGlobalJob();
    boolean jobDone = service.hasJobStatus() && task.getStatus().getState() == TaskState.COMPLETE;
    if (task.getDesiredState() != TaskState.SHUTDOWN
        || jobDone
        || (perNode && reasons.lostNode(task, service))) {
      return Optional.empty();
    }
    return notReplaced(task);
  }

  private static Optional<UnitCause> notReplaced(Task task) {
    RestartPolicy.Condition condition = Defaults.restartCondition(task.getSpec());
    if (condition == RestartPolicy.Condition.NONE) {
      return Optional.of(
          new UnitCause(
              Kind.RESTART_CONDITION,
              "not replaced, because restarts are disabled",
              "--restart-condition none",
              "use --restart-condition on-failure or any" + FORCE));
    }
    if (condition == RestartPolicy.Condition.ON_FAILURE
        && task.getStatus().getState() == TaskState.COMPLETE) {
      return Optional.of(
          new UnitCause(
              Kind.RESTART_CONDITION,
              "not replaced, because exit code 0 is not a failure",
              "--restart-condition on-failure",
              "use --restart-condition any" + FORCE));
    }
    RestartPolicy policy = task.getSpec().getRestart();
    if (policy.getMaxAttempts() == 0) {
      return Optional.empty();
    }
    String setting = "--restart-max-attempts " + policy.getMaxAttempts();
    return Optional.of(
        policy.getWindow() == 0
            ? new UnitCause(
                Kind.RESTART_LIMIT,
                "not replaced, because all restart attempts are used up",
                setting,
                "raise the limit (0 is unlimited) or set --restart-window" + FORCE)
            : new UnitCause(
                Kind.RESTART_LIMIT,
                "not replaced, even after the window ends, because all restart attempts in it were"
                    + " used up",
                setting + " --restart-window " + GoDuration.format(policy.getWindow()),
                "raise the limit (0 is unlimited) or shorten the window" + FORCE));
  }

  private static Optional<UnitCause> delayed(TaskReasons reasons, Task task, Task old) {
    if (reasons.needsRestart(old) && !reasons.isDrained(old)) {
      return Optional.of(
          new UnitCause(
              Kind.RESTART_DELAY,
              "waiting for the restart delay",
              "--restart-delay " + GoDuration.format(Defaults.restartDelayNanos(old.getSpec())),
              TaskObstacles.isUnplaced(task)
                  ? "give the task a node; without one, it does not start after the delay either"
                  : "shorten the delay to restart sooner"));
    }
    if (old.getStatus().getState() != TaskState.RUNNING) {
      return Optional.empty();
    }
    long graceNanos = Defaults.stopGracePeriodNanos(old.getSpec().getContainer());
    return Optional.of(
        new UnitCause(
            Kind.STOPPING,
            "waiting up to a minute for the previous task to stop",
            "--stop-grace-period " + GoDuration.format(graceNanos),
            "make the container exit on its stop signal, or shorten the grace period"));
  }
}
