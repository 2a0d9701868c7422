package dev.swarmsim.simulator.diagnosis;

import dev.swarmsim.simulator.cluster.ClusterView;
import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.cluster.reason.Diagnosis;
import dev.swarmsim.simulator.cluster.reason.FactReason;
import dev.swarmsim.simulator.cluster.reason.FactReason.Kind;
import dev.swarmsim.simulator.net.SimNetwork;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what a cluster is about to do because of a fault, once a timeout has run out. */
public final class PendingReaction {
  private static final Set<Kind> WAITS =
      EnumSet.of(Kind.UNNOTICED, Kind.EVICTION_PENDING, Kind.RESTART_DELAY, Kind.STOPPING);

  private PendingReaction() {}

  /**
   * Returns the first reaction that is still to come.
   *
   * @param workloads those whose replacements matter
   */
  public static Optional<FactReason> in(SimCluster cluster, List<String> workloads) {
    Facts facts = cluster.facts();
    Optional<FactReason> obstacle = cluster.writeObstacle();
    if (obstacle.isPresent()) {
      boolean noQuorum =
          obstacle.get().kind() == Kind.MEMBERS_DOWN
              || obstacle.get().kind() == Kind.MEMBERS_CUT_OFF;
      return noQuorum
          ? facts.leader().map(Kind.LEADER_CUT_OFF::of)
          : obstacle.filter(found -> found.kind() == Kind.NO_LEADER);
    }
    ClusterView view = cluster.view();
    var reasons = new FactReasons(cluster, new LeaderLoss(view));
    for (String node : view.names()) {
      // A node reports through any manager, and a control plane has programs that do not report.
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
    for (String workload : workloads) {
      if (cluster.diagnosis().awaitsProbes(workload)) {
        return Optional.of(Kind.PROBES_PENDING.of(workload));
      }
    }
    return workloads.stream()
        .flatMap(
            workload -> cluster.diagnosis().ofShortfall(workload, Diagnosis.Goal.READY).stream())
        .filter(reason -> WAITS.contains(reason.kind()))
        .findFirst();
  }

  private static boolean isLinked(SimCluster cluster, String one, String other) {
    SimNetwork network = cluster.infrastructure().network();
    return one.equals(other) || !(network.blocked(one, other) || network.blocked(other, one));
  }
}
