package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.plan.Rollout;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Observes a swarm before and after an event.
 *
 * @param command the words of the user's command, which may ask for the end of a route
 */
public record SwarmObservations(SwarmState before, SwarmState after, List<String> command) {
  /** What has the quorum. */
  public static final String CONTROL = "the swarm";

  /** Observes an event that asks for the end of no route. */
  public SwarmObservations(SwarmState before, SwarmState after) {
    this(before, after, List.of());
  }

  /** Returns the routes and the data that are harmed now. */
  public static List<Harm> present(SwarmState state) {
    var seen = new ArrayList<>(new SwarmData(state).present());
    seen.addAll(SwarmRoutes.present(state));
    return Judge.harms(seen);
  }

  /** Returns the harms of a run. */
  public List<Harm> harms(List<Impact> impacts) {
    return harms(impacts, Optional.empty(), Set.of(), service -> Shortfalls.reason(after, service));
  }

  /**
   * Like {@link #harms(List)}, with what was seen between the steps.
   *
   * @param withoutQuorum a node that was down while there was no quorum
   */
  public List<Harm> harms(
      List<Impact> impacts,
      Optional<String> withoutQuorum,
      Set<String> rebootedIds,
      Function<Service, Harm.Reason> whyShort) {
    var seen = new ArrayList<Observation>();
    seen.add(
        new Observation.Control(CONTROL, before.hasQuorum(), withoutQuorum, after.hasQuorum()));
    for (Impact impact : impacts) {
      boolean exists = after.store().get(ObjectKind.SERVICE, impact.service().getId()).isPresent();
      if (!exists
          || (impact.service().getSpec().hasReplicated() && after.desired(impact.service()) == 0)) {
        seen.addAll(new SwarmData(before).ofRemoved(impact));
      }
      if (exists) {
        replicas(impact, whyShort).ifPresent(seen::add);
        seen.addAll(doubts(impact, rebootedIds));
      }
    }
    seen.addAll(new SwarmData(before).after(impacts));
    if (after.hasQuorum()) {
      seen.addAll(SwarmRoutes.between(before, after, command));
      seen.addAll(new NextTasks(before, after, List.of()).observations());
    }
    return Judge.harms(seen);
  }

  private List<Observation> doubts(Impact impact, Set<String> rebootedIds) {
    Service service = impact.service();
    if (!before.isSteady(service)) {
      return List.of();
    }
    var tasks = new DoubtfulTasks(before, after);
    var level = new Observation.Level(impact.after(), after.desired(service), true);
    // A rejected task is tried on other nodes, but it pauses an update.
    boolean isRetried =
        service.getSpec().hasReplicated()
            && before
                .store()
                .get(ObjectKind.SERVICE, service.getId())
                .filter(old -> isUpdated(old, impact))
                .isEmpty();
    var seen = new ArrayList<>(tasks.afterReboot(impact, level, rebootedIds));
    seen.addAll(tasks.onUntriedNodes(service, impact.started(), level, _ -> isRetried));
    return List.copyOf(seen);
  }

  /**
   * The tasks of a job or of a restart loop come and go, so only a change of such a service counts.
   */
  private Optional<Observation> replicas(Impact impact, Function<Service, Harm.Reason> whyShort) {
    Service service = impact.service();
    Optional<Service> old = before.store().get(ObjectKind.SERVICE, service.getId());
    boolean updated = old.filter(one -> !isUpdated(one, impact)).isEmpty();
    boolean steady = before.isSteady(service);
    if (!steady && !updated && old.orElseThrow().getSpec().equals(service.getSpec())) {
      return Optional.empty();
    }
    Rollout rollout = rollout(impact);
    boolean global = service.getSpec().hasGlobal();
    return Optional.of(
        new Observation.Replicas(
            SwarmState.subject(service),
            global,
            old.map(one ->
                    new Observation.Level(
                        steady ? impact.before() : 0, before.desired(one), isComplete(one)))
                .orElse(Observation.Level.ABSENT),
            new Observation.Level(
                impact.after(),
                global
                    ? impact.after() + rollout.pending() + failingNodes(impact)
                    : rollout.desired(),
                rollout.ending() == Rollout.Ending.CONVERGED),
            updated,
            impact.gap(),
            () ->
                rollout.pending() > 0 || rollout.reason().text().isEmpty()
                    ? whyShort.apply(service)
                    : rollout.reason()));
  }

  /** Counts the nodes that ran a global service and still suit it, but on which it now fails. */
  private int failingNodes(Impact impact) {
    if (impact.failed() == 0) {
      return 0;
    }
    var ids = new HashSet<String>();
    impact.stopped().forEach(task -> ids.add(task.getNodeId()));
    impact.started().forEach(task -> ids.remove(task.getNodeId()));
    Shortfalls.pending(after, impact.service()).forEach(task -> ids.remove(task.getNodeId()));
    List<String> eligible = Shortfalls.eligibleNodes(after, impact.service());
    ids.removeIf(id -> !eligible.contains(after.name(id)) || !after.isUp(after.node(id)));
    return ids.size();
  }

  /**
   * An update that has failed may have been rolled back. One without a change resets its status,
   * too.
   */
  private static boolean isUpdated(Service old, Impact impact) {
    Service now = impact.service();
    return !now.getSpec().getTask().equals(old.getSpec().getTask())
        || !now.getJobStatus().equals(old.getJobStatus())
        || (impact.failed() > 0
            && now.getUpdateStatus().getStartedAt() > old.getUpdateStatus().getStartedAt());
  }

  private boolean isComplete(Service old) {
    return !before.isRestarting(old)
        && Shortfalls.pending(before, old).isEmpty()
        && !EnumSet.of(UpdateStatus.State.UPDATING, UpdateStatus.State.ROLLBACK_STARTED)
            .contains(old.getUpdateStatus().getState());
  }

  /** Reads how a rollout has ended from the state in which the swarm has settled. */
  public Rollout rollout(Impact impact) {
    Service service = impact.service();
    if (after.store().get(ObjectKind.SERVICE, service.getId()).isEmpty()) {
      return new Rollout(impact, 0, 0, Rollout.Ending.CONVERGED, Harm.Reason.NONE);
    }
    int pending = Shortfalls.pending(after, service).size();
    Rollout.Ending ending = pending > 0 ? Rollout.Ending.PENDING : ending(impact);
    Harm.Reason reason =
        switch (ending) {
          case CONVERGED -> Harm.Reason.NONE;
          case PENDING -> Shortfalls.reason(after, service);
          case ROLLED_BACK, PAUSED, UNFINISHED, FAILING ->
              Shortfalls.lastError(after, service)
                  .orElse(Harm.Reason.of(service.getUpdateStatus().getMessage()));
        };
    return new Rollout(impact, after.desired(service), pending, ending, reason);
  }

  private Rollout.Ending ending(Impact impact) {
    Service service = impact.service();
    boolean failing =
        impact.failed() > 0
            && (after.isRestarting(service) || impact.after() < after.desired(service));
    Rollout.Ending ofTasks = failing ? Rollout.Ending.FAILING : Rollout.Ending.CONVERGED;
    UpdateStatus status = service.getUpdateStatus();
    Optional<UpdateStatus> earlier =
        before.store().get(ObjectKind.SERVICE, service.getId()).map(Service::getUpdateStatus);
    // Otherwise the status was requested, or is left from an earlier update.
    boolean failedNow = impact.failed() > 0 && !earlier.equals(Optional.of(status));
    return switch (status.getState()) {
      case UPDATING, ROLLBACK_STARTED -> Rollout.Ending.UNFINISHED;
      case PAUSED, ROLLBACK_PAUSED -> failedNow ? Rollout.Ending.PAUSED : ofTasks;
      case ROLLBACK_COMPLETED -> failedNow ? Rollout.Ending.ROLLED_BACK : ofTasks;
      case UNKNOWN, COMPLETED, UNRECOGNIZED -> ofTasks;
    };
  }
}
