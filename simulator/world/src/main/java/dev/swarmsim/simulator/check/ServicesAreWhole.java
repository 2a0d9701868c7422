package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks that the orchestrators reconcile every service within a minute under one leader.
 *
 * <p>A replicated service must have as many desired tasks as replicas. A global service must have
 * one on every active node that is up and meets its constraints. Neither may have one on a node
 * that is down or drained. The tasks need not be scheduled or running. Each discrepancy has its own
 * deadline, because a service may stay unreconciled for longer while nodes keep failing and
 * returning.
 *
 * <p>Jobs are exempt, as are services whose restart policy may leave a task unreplaced.
 */
final class ServicesAreWhole extends StoreCheck implements StepCheck {
  /** One minute on a clock that runs 10% slow. */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(67);

  private final DesiredTasks places = new DesiredTasks();

  /** Current discrepancies and their start times, by service id. */
  private final TreeMap<String, SortedMap<String, Since>> discrepancies = new TreeMap<>();

  private long leaderTerm;
  private LeaderBacklog backlog = new LeaderBacklog();

  /** The entry that caused a discrepancy, and the time from which the leader could see it. */
  private record Since(long index, long nanos) {}

  ServicesAreWhole(SharedHistory shared, Consumer<Violation> violations) {
    super("services-are-whole", violations);
  }

  /**
   * Restarts all deadlines for a new leader, and those of entries that a leader with a slow disk
   * has not applied yet.
   */
  @Override
  public void stepped(MemberStep step) {
    if (step.electsLeader()) {

      leaderTerm = step.raft().term();
      backlog = new LeaderBacklog();
      restart(0, step.timeNanos());
    } else if (step.raft().role() == Effect.Role.LEADER && step.raft().term() == leaderTerm) {
      backlog.stepped(step);
      restart(step.raft().appliedIndex() + 1, step.timeNanos());
    }
  }

  private void restart(long fromIndex, long nowNanos) {
    for (SortedMap<String, Since> ofService : discrepancies.values()) {
      ofService.replaceAll(
          (text, since) -> since.index() >= fromIndex ? new Since(since.index(), nowNanos) : since);
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    SortedSet<String> changed = places.apply(commit);
    if (commit.events().stream().anyMatch(event -> event.about(ObjectKind.NODE).isPresent())) {
      boolean lostOrFound =
          commit.events().stream()
              .flatMap(event -> event.about(ObjectKind.NODE).stream())
              .anyMatch(ServicesAreWhole::isLostOrFound);
      for (Service service : commit.store().all(ObjectKind.SERVICE)) {
        if (service.getSpec().hasGlobal() || lostOrFound) {
          changed.add(service.getId());
        }
      }
    }
    changed.forEach(serviceId -> check(commit, serviceId));
    for (SortedMap<String, Since> ofService : discrepancies.values()) {
      ofService.replaceAll((text, since) -> checkDeadline(commit, text, since));
    }
    for (StoreEvent<?> event : commit.events()) {
      event
          .about(ObjectKind.SERVICE)
          .filter(change -> change.after().isEmpty())
          .ifPresent(change -> discrepancies.remove(change.object().getId()));
    }
  }

  /**
   * Reports an overdue discrepancy. The leader has a minute, plus the time to drain its write
   * queue.
   */
  private Since checkDeadline(StoreCommit commit, String text, Since since) {
    if (commit.timeNanos() - since.nanos() <= TIMEOUT_NANOS) {
      return since;
    }

    if (!backlog.emptySince(since.nanos() + TIMEOUT_NANOS)) {
      return since;
    }
    report(commit, text + " for a minute");
    return since;
  }

  private void check(StoreCommit commit, String serviceId) {
    List<String> wrong =
        commit
            .store()
            .get(ObjectKind.SERVICE, serviceId)
            .filter(service -> keepsTasksAlive(service.getSpec().getTask()))
            .map(service -> wrong(commit, service))
            .orElse(List.of());
    if (wrong.isEmpty()) {
      discrepancies.remove(serviceId);
      return;
    }
    SortedMap<String, Since> known =
        discrepancies.computeIfAbsent(serviceId, id -> new TreeMap<>());
    known.keySet().retainAll(wrong);
    wrong.forEach(text -> known.putIfAbsent(text, new Since(commit.index(), commit.timeNanos())));
  }

  private static boolean keepsTasksAlive(TaskSpec spec) {
    return Defaults.restartCondition(spec) == RestartPolicy.Condition.ANY
        && spec.getRestart().getMaxAttempts() == 0;
  }

  private List<String> wrong(StoreCommit commit, Service service) {
    SortedMap<String, SortedSet<String>> desired = places.of(service.getId());
    List<String> wrong =
        switch (service.getSpec().getModeCase()) {
          case REPLICATED -> inWrongSlots(commit, service, desired);
          case GLOBAL -> onWrongNodes(commit, service, desired);
          case REPLICATED_JOB, GLOBAL_JOB, MODE_NOT_SET -> List.of();
        };
    String name = service.getSpec().getAnnotations().getName();
    return wrong.stream().map(text -> "service " + name + text).toList();
  }

  /**
   * Describes a replicated service's discrepancies. The texts are map keys and omit counts, so a
   * deadline keeps running when the counts change.
   */
  private static List<String> inWrongSlots(
      StoreCommit commit, Service service, SortedMap<String, SortedSet<String>> desired) {
    long replicas = service.getSpec().getReplicated().getReplicas();
    if (desired.size() < replicas) {
      return List.of(" has had fewer active slots than replicas");
    }
    if (desired.size() > replicas) {
      return List.of(" has had more active slots than replicas");
    }
    return onLostNodes(commit, desired);
  }

  private static boolean isLostOrFound(StoreEvent<Node> change) {
    boolean wasLost = change.before().map(ServicesAreWhole::isLost).orElse(false);
    boolean isLost = change.after().map(ServicesAreWhole::isLost).orElse(true);
    return wasLost != isLost;
  }

  private static boolean isLost(Node node) {
    return node.getStatus().getState() == NodeStatus.State.DOWN
        || node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
  }

  private static List<String> onLostNodes(
      StoreCommit commit, SortedMap<String, SortedSet<String>> desired) {
    return desired.values().stream()
        .flatMap(ids -> ids.stream())
        .flatMap(id -> commit.store().get(ObjectKind.TASK, id).stream())
        .flatMap(task -> commit.store().get(ObjectKind.NODE, task.getNodeId()).stream())
        .filter(ServicesAreWhole::isLost)
        .map(ServicesAreWhole::onLostNode)
        .toList();
  }

  private static String onLostNode(Node node) {
    return " has had a desired task on node " + node.getId() + ", which is down or drained";
  }

  private static List<String> onWrongNodes(
      StoreCommit commit, Service service, SortedMap<String, SortedSet<String>> desired) {
    List<Constraint> constraints =
        Constraint.parseOrNone(service.getSpec().getTask().getPlacement());
    List<String> wrong = new ArrayList<>();
    for (Node node : commit.store().all(ObjectKind.NODE)) {
      boolean lost = isLost(node);
      boolean suits =
          !lost
              && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE
              && Constraint.allMatch(constraints, node);
      boolean has = desired.containsKey("node " + node.getId());
      if (suits && !has) {
        wrong.add(
            " has had no desired task on node " + node.getId() + ", which is eligible for it,");
      }
      if (lost && has) {
        wrong.add(onLostNode(node));
      }
    }
    return wrong;
  }
}
