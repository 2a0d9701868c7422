package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.survive.Loss;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds workloads that may run on only one node, or in one zone. */
final class SinglePlaceRule {
  private SinglePlaceRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    // Workloads without a selector of their own are confined together, and by the cluster.
    var shared = new HashSet<String>();
    return cluster.eachRunning(SinglePlaceRule::find).filter(one -> shared.add(one.subject()));
  }

  /** Returns the failure that takes every node on which a workload may run. */
  static Optional<Loss<Tree>> confinement(AuditedKube cluster, KubeWorkload workload) {
    return cluster.covering(
        Stream.concat(
                cluster.places(workload).stream(),
                cluster.state().ready(workload).stream()
                    .map(pod -> Tree.of("spec", AuditedKube.selectors(pod)))
                    .distinct()
                    .flatMap(pod -> cluster.eligible(pod).stream()))
            .toList());
  }

  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    Tree pod = cluster.sample(workload);
    // A failure that costs the quorum is a finding of its own.
    return confinement(cluster, workload)
        .filter(loss -> !workload.is(ApiKind.POD) && cluster.keepsQuorum(loss))
        .map(
            loss -> {
              KubeTrial trial = KubeTrial.powerCut(loss, run -> run.outage(workload));
              var doubts = new ArrayList<>(cluster.placementDoubts(pod, cluster.lostZones(loss)));
              cluster
                  .unknowns()
                  .ofController(cluster.state(), workload)
                  .filter(any -> !PodTraits.isReplaced(pod))
                  .ifPresent(doubts::add);
              if (AuditedKube.covers(loss, cluster.open(pod))) {
                return new Weakness(
                    KubeAuditRule.SINGLE_PLACE,
                    AuditedKube.isNode(loss) ? Severity.HIGH : Severity.MEDIUM,
                    loss.name(),
                    "New pods can run %s alone: the other nodes are cordoned or tainted."
                        .formatted(AuditedKube.at(loss)),
                    trial,
                    () -> KubectlRemedies.uncordon(cluster).toList(),
                    "Or add a node.",
                    doubts);
              }
              boolean hasData = !PodTraits.dataVolumes(pod).isEmpty();
              return new Weakness(
                  KubeAuditRule.SINGLE_PLACE,
                  hasData || !AuditedKube.isNode(loss) ? Severity.MEDIUM : Severity.HIGH,
                  cluster.subject(workload),
                  "%s can run %s alone, because of its %s."
                      .formatted(
                          workload.label(),
                          AuditedKube.at(loss),
                          pod.has("spec." + Nodes.REQUIRED_AFFINITY)
                              ? "node affinity"
                              : "nodeSelector"),
                  trial,
                  () ->
                      hasData
                          ? List.of()
                          : KubectlRemedies.morePlaces(
                                  cluster, cluster.state().object(workload), pod, loss.nodes())
                              .toList(),
                  hasData
                      ? "If the program must stay with its data, replicate or back up the data, and"
                          + " waive this."
                      : "Or add a node on which the program can run.",
                  doubts);
            });
  }
}
