package dev.swarmsim.simulator.advice.swarm.audit;

import static dev.swarmsim.simulator.advice.swarm.audit.DockerRemedies.ofStack;
import static dev.swarmsim.simulator.advice.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmData;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.ImageName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds services that do not run, are not restarted, or have no health check. */
final class TaskHealthRules {
  /** Longer than the three probes and the stop that a check with Docker's defaults needs. */
  private static final long HANG_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** A task that has run for longer is meant to last. */
  private static final long ONE_OFF_NANOS = TimeUnit.MINUTES.toNanos(30);

  private static final String OWN_CHECK = "YOUR-CHECK";
  private static final Set<Integer> HTTP_PORTS = Set.of(80, 3000, 5000, 8000, 8080, 9000, 9090);
  private static final Map<String, String> CHECKS_BY_IMAGE =
      Map.of(
          "redis",
          "redis-cli ping",
          "postgres",
          "pg_isready",
          "mysql",
          "mysqladmin ping",
          "rabbitmq",
          "rabbitmq-diagnostics -q ping");

  private TaskHealthRules() {}

  static Optional<Weakness> notRunning(AuditedSwarm swarm, Service service) {
    SwarmState state = swarm.state();
    int running = state.running(service).size();
    boolean waits =
        running < state.desired(service) && !Shortfalls.pending(state, service).isEmpty();
    boolean fails =
        (running < state.desired(service) || state.isRestarting(service))
            && hasFailed(state, service);
    if (!waits && !fails) {
      return Optional.empty();
    }
    Harm.Reason reason = Shortfalls.reason(state, service);
    return Optional.of(
        new Weakness(
            SwarmRule.NOT_RUNNING,
            running == 0 || state.isRestarting(service) ? Severity.CRITICAL : Severity.HIGH,
            name(service),
            state.isRestarting(service)
                ? "The tasks of %s keep failing: %s.".formatted(name(service), reason.text())
                : "%s runs %s of %s: %s."
                    .formatted(
                        name(service),
                        running,
                        Prose.count(state.desired(service), "task"),
                        reason.text()),
            new Weakness.Visible("service", "ps", "--no-trunc", name(service)),
            () -> {
              var remedies = new ArrayList<Remedy>();
              if (!waits || service.getUpdateStatus().getState() == UpdateStatus.State.UPDATING) {
                rollback(service).ifPresent(remedies::add);
              }
              if (!waits) {
                remedies.add(
                    DockerRemedies.update(service, "--force")
                        .provided("The cause of the failure must be gone."));
              } else if (reason.is(HarmCause.NO_ROOM)) {
                remedies.addAll(PlacementRemedies.moreRoom(swarm, service));
              } else if (swarm.eligible(service).isEmpty()
                  && new SwarmData(state).localVolumes(service).isEmpty()) {
                remedies.addAll(PlacementRemedies.morePlaces(swarm, service, List.of()));
              }
              if (waits && running > 0 && service.getSpec().hasReplicated()) {
                remedies.add(
                    DockerRemedies.scale(service, running).provided("That many must be enough."));
              }
              return remedies;
            },
            waits
                ? "Or provide a node that meets its requirements."
                : "The service's logs show why tasks fail: docker service logs " + name(service)));
  }

  /** A service whose latest task has completed is a one-off or runs on a schedule. */
  private static boolean hasFailed(SwarmState state, Service service) {
    return state.store().tasksOfService(service.getId()).stream()
        .map(Task::getStatus)
        .filter(status -> status.getStateValue() > TaskState.RUNNING_VALUE)
        .max(Comparator.comparingLong(TaskStatus::getTimestamp))
        .filter(status ->
            status.getState() == TaskState.FAILED || status.getState() == TaskState.REJECTED)
        .isPresent();
  }

  /** Returns the rollback of a service, if its last change was one of its tasks. */
  static Optional<Remedy> rollback(Service service) {
    return service.hasPreviousSpec()
            && !service.getPreviousSpec().getTask().equals(service.getSpec().getTask())
        ? Optional.of(
            Remedy.of("service", "rollback", name(service))
                .inSource(ofStack(service, "undo the last change")))
        : Optional.empty();
  }

  static Optional<Weakness> noReplacement(AuditedSwarm swarm, Service service) {
    boolean never =
        Defaults.restartCondition(service.getSpec().getTask()) == RestartPolicy.Condition.NONE;
    Optional<AuditedSwarm.Setback> setback = swarm.setback(service, HarmCause.RESTART_POLICY);
    if (setback.isEmpty() || runsOnce(swarm, service)) {
      return Optional.empty();
    }
    Remedy remedy = alwaysRestart(service);
    String cause =
        never ? " has the restart condition none." : " has used up its restart attempts.";
    String text = name(service) + cause;
    Weakness.Trial trial = PlacementRules.shortage(setback.get().loss(), service);
    var weakness =
        new Weakness(SwarmRule.NO_REPLACEMENT, Severity.HIGH, name(service), text, trial);
    return Optional.of(weakness.curedBy(() -> List.of(remedy)));
  }

  /** The condition on-failure would not do: at a reboot, a program may exit with 0. */
  private static Remedy alwaysRestart(Service service) {
    TaskSpec spec = service.getSpec().getTask();
    var options = new ArrayList<String>();
    var changes = new ArrayList<String>();
    if (Defaults.restartCondition(spec) != RestartPolicy.Condition.ANY) {
      options.addAll(List.of("--restart-condition", "any"));
      changes.add("set deploy.restart_policy.condition: any");
    }
    if (spec.getRestart().getMaxAttempts() != 0) {
      options.addAll(List.of("--restart-max-attempts", "0"));
      changes.add("remove deploy.restart_policy.max_attempts");
    }
    return DockerRemedies.update(service, options)
        .inSource(ofStack(service, String.join(", and ", changes)));
  }

  /**
   * Returns whether a service looks like a migration. Its program does not end on the copy, so only
   * visitors, replicas or the age of its task show that it is meant to last.
   */
  static boolean runsOnce(AuditedSwarm swarm, Service service) {
    return Defaults.restartCondition(service.getSpec().getTask()) == RestartPolicy.Condition.NONE
        && swarm.state().desired(service) == 1
        && service.getSpec().getEndpoint().getPortsCount() == 0
        && !ServiceTraits.isBehindTraefik(service)
        && swarm.state().running(service).stream()
            .allMatch(task -> swarm.nowNanos() - task.getMeta().getCreatedAt() < ONE_OFF_NANOS);
  }

  /** Any setting of a health check, even one that disables it, shows that it was thought of. */
  static Optional<Weakness> noHealthCheck(AuditedSwarm swarm, Service service) {
    if (!swarm.runs(service)
        || runsOnce(swarm, service)
        || !ServiceTraits.container(service)
            .getHealthCheck()
            .equals(HealthCheck.getDefaultInstance())
        || swarm.state().isProbed(service)) {
      return Optional.empty();
    }
    Harm.Subject subject = SwarmState.subject(service);
    Event hang = Event.of(Event.Kind.HANG, subject).withAmount(HANG_NANOS);
    String clause = "a container of " + name(service) + " hangs";
    String harm = "its task still counts as running after " + Prose.duration(HANG_NANOS);
    var trial = new Weakness.Trial(hang, clause, run -> run.unnoticed(subject, harm));
    String text = name(service) + " has no health check, unless its image has one.";
    return Optional.of(
        new Weakness(SwarmRule.NO_HEALTH_CHECK, Severity.LOW, name(service), text, trial)
            .curedBy(() -> PlacementRemedies.inPlace(swarm, service, healthChecks(service)))
            .advising("If the image has a HEALTHCHECK, waive this."));
  }

  private static List<Remedy> healthChecks(Service service) {
    Optional<String> guess =
        Optional.ofNullable(
                CHECKS_BY_IMAGE.get(
                    ImageName.of(ServiceTraits.container(service).getImage()).repository()))
            .or(() ->
                service.getSpec().getEndpoint().getPortsList().stream()
                    .filter(port ->
                        port.getProtocol() == PortConfig.Protocol.TCP
                            && HTTP_PORTS.contains(port.getTargetPort()))
                    .findFirst()
                    .map(port ->
                        "wget -qO /dev/null %1$s || curl -fso /dev/null %1$s"
                            .formatted("http://127.0.0.1:" + port.getTargetPort() + "/")));
    return Stream.concat(guess.stream(), Stream.of(OWN_CHECK))
        .map(check ->
            DockerRemedies.update(
                    service,
                    "--health-cmd",
                    check,
                    "--health-interval",
                    "10s",
                    "--health-start-period",
                    "1m")
                .provided(
                    check.equals(OWN_CHECK)
                        ? "Put in a command of the image that fails when the service does not"
                            + " answer."
                        : "Try the command with docker exec first, since your image does not"
                            + " run here.")
                .inSource(ofStack(service, "add the same as healthcheck")))
        .toList();
  }
}
