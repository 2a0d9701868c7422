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
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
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

  private final DesiredTasks places;
  private final Discrepancies discrepancies = new Discrepancies();

  /** The ids of the nodes that are down or drained. */
  private final Set<String> lostNodes = new HashSet<>();

  private boolean begun;
  private long leaderTerm;
  private LeaderBacklog backlog = new LeaderBacklog();

  ServicesAreWhole(SharedHistory shared, Consumer<Violation> violations) {
    super("services-are-whole", violations);
    this.places = shared.desiredTasks();
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.BY_LEADER, StepKind.ROLE);
  }

  @Override
  public void stepped(MemberStep step) {
    if (step.withoutGroup().electsLeader()) {
      leaderTerm = step.raft().term();
      backlog = new LeaderBacklog();
      discrepancies.restart(0, step.timeNanos());
    } else if (step.raft().role() == Effect.Role.LEADER && step.raft().term() == leaderTerm) {
      backlog.stepped(step);
      // The leader cannot react to an entry that it has not applied.
      discrepancies.restart(step.raft().appliedIndex() + 1, step.timeNanos());
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    SortedSet<String> changed = places.apply(commit);
    if (begun) {
      checkChanges(commit, changed);
    } else {
      begun = true;
      commit.store().all(ObjectKind.NODE).stream()
          .filter(ServicesAreWhole::isLost)
          .forEach(node -> lostNodes.add(node.getId()));
      commit.store().all(ObjectKind.SERVICE).forEach(service -> check(commit, service));
    }
    // The leader has a minute, plus the time to drain its write queue.
    for (String text :
        discrepancies.overdue(since ->
            commit.timeNanos() - since > TIMEOUT_NANOS
                && backlog.emptySince(since + TIMEOUT_NANOS))) {
      report(commit, text + " for a minute");
    }
    for (StoreEvent<?> event : commit.events()) {
      event
          .about(ObjectKind.SERVICE)
          .filter(change -> change.after().isEmpty())
          .ifPresent(change -> discrepancies.setAll(commit, change.object().getId(), Map.of()));
    }
  }

  /**
   * Checks the services that a commit affects; a global one only on the affected nodes, unless it
   * changed itself.
   */
  private void checkChanges(StoreCommit commit, SortedSet<String> changed) {
    List<String> nodes = new ArrayList<>();
    boolean lostOrFound = false;
    for (StoreEvent<?> event : commit.events()) {
      if (event.object() instanceof Node node) {
        nodes.add(node.getId());
        boolean lost = event.after().isPresent() && isLost(node);
        lostOrFound |= lost ? lostNodes.add(node.getId()) : lostNodes.remove(node.getId());
      }
    }
    if (!nodes.isEmpty()) {
      for (Service service : commit.store().all(ObjectKind.SERVICE)) {
        if (service.getSpec().hasGlobal()) {
          checkOnNodes(commit, service, nodes);
        } else if (lostOrFound) {
          check(commit, service);
        }
      }
    }
    for (String serviceId : changed) {
      commit
          .store()
          .get(ObjectKind.SERVICE, serviceId)
          .ifPresent(service -> checkChanged(commit, service));
    }
  }

  private void checkChanged(StoreCommit commit, Service service) {
    if (!service.getSpec().hasGlobal()
        || commit.events().stream().anyMatch(event -> event.kind() == ObjectKind.SERVICE)) {
      check(commit, service);
      return;
    }
    List<String> nodes = new ArrayList<>();
    eachTask(
        commit,
        event -> {
          if (event.object().getServiceId().equals(service.getId())) {
            event.before().ifPresent(task -> nodes.add(task.getNodeId()));
            event.after().ifPresent(task -> nodes.add(task.getNodeId()));
          }
        });
    checkOnNodes(commit, service, nodes);
  }

  private void check(StoreCommit commit, Service service) {
    if (service.getSpec().hasGlobal()) {
      checkOnNodes(
          commit, service, commit.store().all(ObjectKind.NODE).stream().map(Node::getId).toList());
    } else if (service.getSpec().hasReplicated()) {
      discrepancies.setAll(
          commit, service.getId(), keepsTasksAlive(service) ? inWrongSlots(service) : Map.of());
    }
  }

  private static boolean keepsTasksAlive(Service service) {
    TaskSpec spec = service.getSpec().getTask();
    return Defaults.restartCondition(spec) == RestartPolicy.Condition.ANY
        && spec.getRestart().getMaxAttempts() == 0;
  }

  /**
   * Returns texts by node id. They omit counts, so that a timer keeps running when the counts
   * change.
   */
  private Map<String, String> inWrongSlots(Service service) {
    DesiredTasks.OfService desired = places.of(service.getId());
    long replicas = service.getSpec().getReplicated().getReplicas();
    if (desired.places() != replicas) {
      return Map.of(
          "",
          hasHad(
              service,
              (desired.places() < replicas ? "fewer" : "more") + " active slots than replicas"));
    }
    Map<String, String> wrong = new HashMap<>();
    for (String nodeId : lostNodes.size() < desired.nodes().size() ? lostNodes : desired.nodes()) {
      if (lostNodes.contains(nodeId) && desired.nodes().contains(nodeId)) {
        wrong.put(nodeId, onLostNode(service, nodeId));
      }
    }
    return Collections.unmodifiableMap(wrong);
  }

  private void checkOnNodes(StoreCommit commit, Service global, List<String> nodeIds) {
    List<Constraint> constraints =
        Constraint.parseOrNone(global.getSpec().getTask().getPlacement());
    for (String nodeId : nodeIds) {
      Optional<Node> node =
          keepsTasksAlive(global) ? commit.store().get(ObjectKind.NODE, nodeId) : Optional.empty();
      discrepancies.set(
          commit,
          global.getId(),
          nodeId,
          node.flatMap(found -> onWrongNode(global, constraints, found)));
    }
  }

  private Optional<String> onWrongNode(Service global, List<Constraint> constraints, Node node) {
    if (places.of(global.getId()).nodes().contains(node.getId())) {
      return isLost(node) ? Optional.of(onLostNode(global, node.getId())) : Optional.empty();
    }
    boolean suits =
        !isLost(node)
            && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE
            && Constraint.allMatch(constraints, node);
    return suits
        ? Optional.of(
            hasHad(
                global, "no desired task on node " + node.getId() + ", which is eligible for it,"))
        : Optional.empty();
  }

  private static boolean isLost(Node node) {
    return node.getStatus().getState() == NodeStatus.State.DOWN
        || node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
  }

  private static String onLostNode(Service service, String nodeId) {
    return hasHad(service, "a desired task on node " + nodeId + ", which is down or drained");
  }

  private static String hasHad(Service service, String what) {
    return "service " + service.getSpec().getAnnotations().getName() + " has had " + what;
  }
}
