package dev.swarmsim.simulator.runner.diagnosis;

import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Finds what a cluster is about to do because of a fault or a release. */
public final class PendingReaction {
  /** The longest wait for reactions: longer than an eviction and a rollout's deadline together. */
  public static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** After this time, an election or the detection of a lost node is no longer waited for. */
  private static final long TIMEOUTS_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final Set<Kind> WAITS =
      EnumSet.of(Kind.EVICTION_PENDING, Kind.RESTART_DELAY, Kind.STOPPING);

  private PendingReaction() {}

  /**
   * Describes the first reaction that is still to come.
   *
   * @param conditions the conditions whose workloads are examined
   * @param calmNanos the time since the last step
   */
  public static Optional<String> in(
      SimCluster cluster, List<Condition> conditions, long calmNanos) {
    ClusterWords words = cluster.orchestrator().words();
    Optional<FactReason> obstacle = cluster.writeObstacle();
    if (calmNanos < TIMEOUTS_NANOS) {
      Optional<FactReason> timeout =
          obstacle.isPresent() ? ofElection(cluster, obstacle.get()) : ofNodes(cluster);
      if (timeout.isPresent()) {
        return Optional.of(timeout.get().clause(words));
      } else if (obstacle.isEmpty() && cluster.diagnosis().awaitsTakeover()) {
        return Optional.of("a program of the control plane is about to take over from another");
      }
    }
    for (String workload : workloadsOf(cluster, conditions)) {
      Optional<FactReason> reaction =
          obstacle.isEmpty() ? ofWorkload(cluster, workload) : Optional.empty();
      if (reaction.isPresent()) {
        return Optional.of(reaction.get().clause(words));
      } else if (cluster.diagnosis().awaitsProbes(workload)) {
        return Optional.of(Kind.PROBES_PENDING.of(workload).clause(words));
      } else if (cluster.diagnosis().awaitsFailure(workload, MAX_NANOS - calmNanos)) {
        return Optional.of(
            "an exit, a probe or an eviction may still end a container of " + workload);
      }
    }
    return Optional.empty();
  }

  /** Returns the workloads that conditions depend on: all, for a fact about a port or node. */
  private static Collection<String> workloadsOf(SimCluster cluster, List<Condition> conditions) {
    var workloads = new LinkedHashSet<String>();
    for (Condition that : conditions) {
      workloads.addAll(that.services());
      for (Fact fact : that.facts()) {
        if (fact instanceof Fact.Answers
            || (fact instanceof Fact.Running running && running.service().isEmpty())) {
          workloads.addAll(cluster.replicaCounts().keySet());
        }
      }
    }
    return workloads;
  }

  private static Optional<FactReason> ofElection(SimCluster cluster, FactReason obstacle) {
    if (obstacle.kind() == Kind.MEMBERS_DOWN || obstacle.kind() == Kind.MEMBERS_CUT_OFF) {
      return cluster.facts().leader().map(Kind.LEADER_CUT_OFF::of);
    }
    return obstacle.kind() == Kind.NO_LEADER ? Optional.of(obstacle) : Optional.empty();
  }

  private static Optional<FactReason> ofNodes(SimCluster cluster) {
    Facts facts = cluster.facts();
    ClusterView view = cluster.view();
    var reasons = new FactReasons(cluster, new LeaderLoss(view));
    for (String node : view.names()) {
      // A node reports through any manager. A control plane node counts as stopped only if it is
      // down, since not all its programs report.
      boolean cutOff =
          view.liveMembers().stream()
              .noneMatch(member ->
                  isLinked(cluster, node, member)
                      && isLinked(cluster, member, facts.leader().orElse(member)));
      boolean stopped = view.holdsMember(node) ? !facts.up(node) : reasons.ofNode(node).isPresent();
      if ((cutOff || stopped) && facts.node(node) == Facts.NodeState.READY) {
        return Optional.of(Kind.UNNOTICED.of(node));
      }
    }
    return Optional.empty();
  }

  private static Optional<FactReason> ofWorkload(SimCluster cluster, String workload) {
    List<FactReason> reasons = cluster.diagnosis().ofShortfall(workload, Diagnosis.Goal.READY);
    // A task that cannot start waits for its restart delay again and again.
    boolean loops = reasons.stream().anyMatch(reason -> reason.kind() == Kind.CANNOT_START);
    for (FactReason reason : reasons) {
      if (WAITS.contains(reason.kind()) && !(loops && reason.kind() == Kind.RESTART_DELAY)) {
        return Optional.of(reason);
      }
    }
    return cluster.diagnosis().isRollingOut(workload)
        ? Optional.of(Kind.ROLLING_OUT.of(workload))
        : Optional.empty();
  }

  private static boolean isLinked(SimCluster cluster, String one, String other) {
    SimNetwork network = cluster.infrastructure().network();
    return one.equals(other) || !(network.blocked(one, other) || network.blocked(other, one));
  }
}
