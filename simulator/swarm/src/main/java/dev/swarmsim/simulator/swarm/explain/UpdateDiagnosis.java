package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.model.UpdateStatus.State;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import dev.swarmsim.simulator.swarm.explain.ObservedUpdate.TaskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Names the settings that stopped an update or rollback, let it ignore failures, or set its pace.
 */
final class UpdateDiagnosis {
  private final ObservedUpdate update;
  private final UpdateConfig config;
  private final StoreCommit latest;

  /** "update" or "rollback", which is also the prefix of the options. */
  private final String kind;

  UpdateDiagnosis(ObservedUpdate update, StoreCommit latest) {
    this.latest = latest;
    this.update = update;
    this.config = update.config();
    this.kind = update.isRollback() ? "rollback" : "update";
  }

  /** Diagnoses an unfinished update from its status alone, for runs that record no history. */
  static Optional<UnitCause> ofUnfinished(Service service, StoreCommit latest) {
    State state = service.getUpdateStatus().getState();
    boolean rollback = state == State.ROLLBACK_STARTED || state == State.ROLLBACK_PAUSED;
    var diagnosis = new UpdateDiagnosis(new ObservedUpdate(service, rollback), latest);
    return switch (state) {
      case UPDATING, ROLLBACK_STARTED ->
          Optional.of(new UnitCause(Kind.ROLLING_OUT, diagnosis.progress()));
      case PAUSED, ROLLBACK_PAUSED ->
          ObservedUpdate.culprit(service.getUpdateStatus())
              .map(id -> new UnitCause(Kind.ROLLOUT_PAUSED, diagnosis.stopped(id)));
      case UNKNOWN, COMPLETED, ROLLBACK_COMPLETED, UNRECOGNIZED -> Optional.empty();
    };
  }

  List<Conclusion> conclusions() {
    var conclusions = new ArrayList<Conclusion>();
    if (update.inProgress()) {
      conclusions.add(progress());
    }
    if (!update.failures().isEmpty()) {
      conclusions.addAll(ignoredFailures());
    }
    update.culprit().map(this::stopped).ifPresent(conclusions::add);
    return conclusions;
  }

  private List<Conclusion> ignoredFailures() {
    if (config.getFailureAction() == UpdateConfig.FailureAction.CONTINUE) {
      return List.of(
          new Conclusion(
              ignored(update.failures()),
              action(),
              update.isRollback() ? "use the action pause" : "use the action pause or rollback"));
    }
    var late = new ArrayList<TaskFailure>();
    var unmonitored = new ArrayList<TaskFailure>();
    var monitored = new ArrayList<TaskFailure>();
    for (TaskFailure failure : update.failures()) {
      if (update.culprit().equals(Optional.of(failure.id()))) {
        break;
      }
      if (failure.ranNanos() > Defaults.monitorNanos(config)) {
        late.add(failure);
      } else if (failure.leaderChanged()) {
        unmonitored.add(failure);
      } else {
        monitored.add(failure);
      }
    }
    var conclusions = new ArrayList<Conclusion>();
    if (!late.isEmpty()) {
      conclusions.add(tooLate(late));
    }
    if (!unmonitored.isEmpty()) {
      conclusions.add(
          new Conclusion(
              ignored(unmonitored)
                  + ": a new leader does not monitor the tasks that its predecessor created",
              monitor(),
              "no setting prevents this; deploy a working version or run docker service rollback"));
    }
    if (!monitored.isEmpty() && update.culprit().isEmpty()) {
      conclusions.add(tolerated(monitored));
    }
    return List.copyOf(conclusions);
  }

  private Conclusion tooLate(List<TaskFailure> failures) {
    String ran =
        Quantities.duration(failures.stream().mapToLong(TaskFailure::ranNanos).min().orElseThrow());
    return new Conclusion(
        "%s: the earliest came %s after the task started, when it was no longer monitored"
            .formatted(ignored(failures), ran),
        monitor(),
        "raise --%s-monitor above %s, or add a health check that a bad task never passes"
            .formatted(kind, ran));
  }

  private Conclusion tolerated(List<TaskFailure> failures) {
    if (config.getMaxFailureRatio() > 0) {
      return new Conclusion(
          ignored(failures) + ": the failures counted are within the tolerated ratio",
          ratio(),
          "lower the ratio; with 0, the first failure triggers " + action());
    }
    return new Conclusion(
        ignored(failures)
            + ": in the last batch, failures are only evaluated once all tasks have started and the"
            + " delay has passed",
        monitor() + " " + delay(),
        "shorten the delay, or monitor for longer than the slowest start plus the delay");
  }

  private Conclusion stopped(String culprit) {
    String name =
        update.failures().stream()
            .filter(failure -> failure.id().equals(culprit))
            .map(TaskFailure::name)
            .findFirst()
            .orElse("task " + culprit);
    boolean rolledBack =
        !update.isRollback() && config.getFailureAction() == UpdateConfig.FailureAction.ROLLBACK;
    String alternative =
        rolledBack || update.isRollback()
            ? "raise the ratio to tolerate failures"
            : "run docker service rollback; --update-failure-action rollback does that"
                + " automatically";
    return new Conclusion(
        "the %s was %s, because the failure of %s exceeded the tolerated ratio"
            .formatted(kind, rolledBack ? "rolled back" : "paused", name),
        action() + " " + ratio(),
        "fix the cause and update again, or " + alternative);
  }

  private Conclusion progress() {
    String parallelism = option("parallelism", Long.toUnsignedString(config.getParallelism()));
    List<Task> awaited = update.awaited(latest);
    List<Task> lost =
        awaited.stream()
            .filter(task -> PolicyDiagnosis.isOnDownNode(latest.store(), task))
            .toList();
    if (!lost.isEmpty()) {
      return new Conclusion(
          "the %s is waiting for %s, and has no timeout: %s"
              .formatted(
                  kind,
                  Quantities.names(
                      lost.stream().map(new TaskReasons(latest.store())::name).toList()),
                  nodes(lost, "is down", "are down")),
          parallelism + " " + action(),
          "run docker service update --force %s, which starts again on the other nodes; if the node returns or is removed instead, its task counts as a failure"
              .formatted(lost.getFirst().getServiceAnnotations().getName()));
    }
    // Until its heartbeats time out, this is the only sign of a dead node.
    List<Task> unconfirmed =
        awaited.stream().filter(task -> task.getStatus().getState() == TaskState.ASSIGNED).toList();
    List<String> starting = awaited.stream().map(new TaskReasons(latest.store())::name).toList();
    if (starting.isEmpty()) {
      return new Conclusion(
          "the %s is in progress: it pauses after each batch, and monitors the last one"
              .formatted(kind),
          parallelism + " " + delay() + " " + monitor(),
          "raise the parallelism or shorten these times to finish sooner");
    }
    return new Conclusion(
        "the %s is waiting for %s to run, and has no timeout"
                .formatted(kind, Quantities.names(starting))
            + (unconfirmed.isEmpty()
                ? ""
                : ": " + nodes(unconfirmed, "has not responded", "have not responded")),
        parallelism + " " + option("order", word(config.getOrder())),
        "if a task cannot start, remove the obstacle or update the service again");
  }

  /** Returns a clause about the nodes of some tasks, such as "node w2 is down". */
  private String nodes(List<Task> tasks, String singular, String plural) {
    List<String> names =
        tasks.stream()
            .map(Task::getNodeId)
            .distinct()
            .map(new TaskReasons(latest.store())::nodeName)
            .toList();
    return names.size() == 1
        ? "node " + names.getFirst() + " " + singular
        : "nodes " + Quantities.names(names) + " " + plural;
  }

  private String ignored(List<TaskFailure> failures) {
    return "the %s %s on the failure of %s"
        .formatted(
            kind,
            update.inProgress() ? "has not acted" : "did not act",
            Quantities.names(failures.stream().map(TaskFailure::name).distinct().toList()));
  }

  private String action() {
    return option("failure-action", word(config.getFailureAction()));
  }

  private String ratio() {
    return option(
        "max-failure-ratio", Float.toString(config.getMaxFailureRatio()).replaceFirst("\\.0$", ""));
  }

  private String monitor() {
    return option("monitor", GoDuration.format(Defaults.monitorNanos(config)));
  }

  private String delay() {
    return option("delay", GoDuration.format(config.getDelay()));
  }

  private String option(String name, String value) {
    return "--%s-%s %s".formatted(kind, name, value);
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
