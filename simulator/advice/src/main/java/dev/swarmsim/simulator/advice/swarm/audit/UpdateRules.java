package dev.swarmsim.simulator.advice.swarm.audit;

import static dev.swarmsim.simulator.advice.swarm.audit.DockerRemedies.ofStack;
import static dev.swarmsim.simulator.advice.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds updates that cannot finish, have not finished, or stop all tasks. */
final class UpdateRules {
  private UpdateRules() {}

  static Optional<Weakness> stuck(AuditedSwarm swarm, Service service) {
    if (!swarm.runs(service)
        || !startsFirst(Defaults.update(service.getSpec()))
        || hasRoom(swarm, service)) {
      return Optional.empty();
    }
    var options = new ArrayList<>(List.of("--update-order", "stop-first"));
    if (startsFirst(Defaults.rollback(service.getSpec()))) {
      options.addAll(List.of("--rollback-order", "stop-first"));
    }
    boolean together = tasks(swarm, service) > 1 && replacesAllTogether(swarm, service);
    if (together) {
      options.addAll(List.of("--update-parallelism", "1"));
    }
    Remedy remedy =
        DockerRemedies.update(service, options)
            .provided(tasks(swarm, service) == 1 ? "Each update then interrupts the program." : "")
            .inSource(
                ofStack(
                    service,
                    "set deploy.update_config.order: stop-first"
                        + (together ? ", and parallelism: 1" : "")));
    boolean waits =
        isWaiting(swarm, service)
            && service.getSpec().hasReplicated()
            && !replacesAllTogether(swarm, service);
    return Optional.of(
        new Weakness(
            SwarmRule.UPDATE_STUCK,
            Severity.HIGH,
            name(service),
            name(service)
                + " starts a new task before it stops the old one, and there is no place for an"
                + " extra task.",
            update(service).shows(run -> unfinished(run, service)),
            () -> List.of(waits ? withExtraWorker(service, options, remedy) : remedy),
            "Or make room for one more task."));
  }

  static Optional<Weakness> gap(AuditedSwarm swarm, Service service) {
    if (!swarm.runs(service)
        || startsFirst(Defaults.update(service.getSpec()))
        || !replacesAllTogether(swarm, service)) {
      return Optional.empty();
    }
    int tasks = tasks(swarm, service);
    // The gap of a single task is the price of never running twice.
    if (tasks == 1 && !(ServiceTraits.isStatelessServer(service) && hasRoom(swarm, service))) {
      return Optional.empty();
    }
    Remedy remedy =
        tasks == 1
            ? DockerRemedies.update(service, "--update-order", "start-first")
                .provided("Two replicas of the program must be able to run side by side.")
                .inSource(ofStack(service, "set deploy.update_config.order: start-first"))
            : DockerRemedies.update(service, "--update-parallelism", Integer.toString(tasks / 2))
                .inSource(ofStack(service, "set deploy.update_config.parallelism: " + tasks / 2));
    return Optional.of(
        new Weakness(
            SwarmRule.UPDATE_GAP,
            Severity.MEDIUM,
            name(service),
            "An update of %s stops %s before a new one runs."
                .formatted(
                    name(service), tasks == 1 ? "its only task" : "all its " + tasks + " tasks"),
            update(service)
                .shows(
                    run -> run.gap(SwarmState.subject(service)).or(() -> unfinished(run, service))),
            () -> List.of(remedy),
            ""));
  }

  static Optional<Weakness> unfinished(AuditedSwarm swarm, Service service) {
    UpdateStatus status = service.getUpdateStatus();
    if (!isFinished(status) && isWaiting(swarm, service)) {
      return Optional.of(blocked(swarm, service));
    }
    if (isFinished(status)
        || TaskHealthRules.notRunning(swarm, service).isPresent()
        || stuck(swarm, service).isPresent()) {
      return Optional.empty();
    }
    Remedy resume =
        DockerRemedies.update(service, "--force")
            .provided("The cause of the failure must be gone.");
    return Optional.of(
        new Weakness(
            SwarmRule.UPDATE_UNFINISHED,
            Severity.MEDIUM,
            name(service),
            "The last update of %s has not finished, so its tasks may differ: %s."
                .formatted(name(service), status.getMessage()),
            new Weakness.Visible("service", "ps", "--no-trunc", name(service)),
            () ->
                Stream.concat(TaskHealthRules.rollback(service).stream(), Stream.of(resume))
                    .toList(),
            ""));
  }

  /**
   * The pending task of a stuck update takes the first place that becomes free. If that was another
   * slot's, the update waits again, unless a further slot is being updated meanwhile.
   */
  private static Remedy withExtraWorker(Service service, List<String> options, Remedy plain) {
    long parallelism = Defaults.update(service.getSpec()).getParallelism();
    return DockerRemedies.update(
            service,
            Stream.concat(
                    Stream.of("--update-parallelism", Long.toString(2 * parallelism)),
                    options.stream())
                .toList())
        .then(DockerRemedies.update(service, "--update-parallelism", Long.toString(parallelism)))
        .provided("Type the second command when the update has finished.")
        .inSource(plain.source());
  }

  /** Returns whether an update in progress waits for a task that has no place. */
  private static boolean isWaiting(AuditedSwarm swarm, Service service) {
    return EnumSet.of(UpdateStatus.State.UPDATING, UpdateStatus.State.ROLLBACK_STARTED)
            .contains(service.getUpdateStatus().getState())
        && !Shortfalls.pending(swarm.state(), service).isEmpty();
  }

  private static Weakness blocked(AuditedSwarm swarm, Service service) {
    Stream<Remedy> order =
        stuck(swarm, service).stream().flatMap(cause -> cause.remedies().get().stream());
    List<Remedy> remedies =
        Stream.concat(order, TaskHealthRules.rollback(service).stream()).toList();
    return new Weakness(
        SwarmRule.UPDATE_UNFINISHED,
        Severity.HIGH,
        name(service),
        "The update of %s is stuck now, with %s of %s running: %s."
            .formatted(
                name(service),
                tasks(swarm, service),
                Prose.count(swarm.state().desired(service), "task"),
                Shortfalls.reason(swarm.state(), service).text()),
        new Weakness.Visible("service", "ps", "--no-trunc", name(service)),
        () -> remedies,
        "Or make room for its new task.");
  }

  private static boolean isFinished(UpdateStatus status) {
    return switch (status.getState()) {
      case UPDATING, PAUSED, ROLLBACK_STARTED, ROLLBACK_PAUSED -> false;
      case UNKNOWN, COMPLETED, ROLLBACK_COMPLETED, UNRECOGNIZED -> true;
    };
  }

  private static Event update(Service service) {
    return Event.of(Event.Kind.UPDATE, SwarmState.subject(service));
  }

  private static Optional<String> unfinished(Aftermath run, Service service) {
    var after = (SwarmState) run.after();
    return run.harmed(SwarmState.subject(service), Harm.Kind.PROGRESS, Harm.Kind.REPLICAS)
        .map(impact -> Impact.of(impact).service())
        .filter(
            now -> !isFinished(now.getUpdateStatus()) && !Shortfalls.pending(after, now).isEmpty())
        .map(now -> "the update never finishes: " + Shortfalls.brief(after, now));
  }

  private static boolean startsFirst(UpdateConfig config) {
    return config.getOrder() == UpdateConfig.Order.START_FIRST;
  }

  private static int tasks(AuditedSwarm swarm, Service service) {
    return swarm.state().running(service).size();
  }

  private static boolean replacesAllTogether(AuditedSwarm swarm, Service service) {
    long parallelism = Defaults.update(service.getSpec()).getParallelism();
    return parallelism == 0 || Long.compareUnsigned(parallelism, tasks(swarm, service)) >= 0;
  }

  /** A global service needs room on each of its nodes, and a replicated one on any. */
  private static boolean hasRoom(AuditedSwarm swarm, Service service) {
    return service.getSpec().hasGlobal()
        ? swarm.places(service).stream().allMatch(node -> swarm.headroom().on(service, node) > 0)
        : swarm.headroom().now(service).replicas() > 0;
  }
}
