package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.audit.Remedy;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.harm.PodLevels;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds workloads whose replicas all run on one node or in one zone. */
final class NotSpreadRule {
  private NotSpreadRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    return cluster.eachRunning(NotSpreadRule::find);
  }

  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    int pods = cluster.state().ready(workload).size();
    Optional<String> disk = PodTraits.diskClaim(cluster.state(), workload);
    return pods < 2
        ? Optional.empty()
        : cluster
            .commonPlace(workload)
            .map(
                loss ->
                    new Weakness(
                            KubeAuditRule.NOT_SPREAD,
                            Severity.MEDIUM,
                            cluster.subject(workload),
                            "All %s pods of %s run %s, %s."
                                .formatted(
                                    pods,
                                    workload.label(),
                                    AuditedKube.at(loss),
                                    disk.map(
                                            claim ->
                                                "since they share the ReadWriteOnce claim " + claim)
                                        .orElse("although they may run elsewhere")),
                            KubeTrial.powerCut(loss, run -> run.gap(workload)),
                            () -> disk.isPresent() ? List.of() : remedies(cluster, workload),
                            disk.isPresent()
                                ? StuckRolloutRule.OWN_CLAIMS
                                : cluster.sample(workload).has("spec.affinity.podAffinity")
                                    ? "The pods' podAffinity may keep them together."
                                    : "")
                        .sharing(disk.isPresent() ? "" : loss.name()));
  }

  /** Pods that already have rules for their spread were placed when other nodes were missing. */
  private static List<Remedy> remedies(AuditedKube cluster, KubeWorkload workload) {
    Tree object = cluster.state().object(workload);
    return Stream.concat(
            Stream.of(object)
                .filter(
                    any ->
                        PodLevels.rolls(object)
                            && object.has(KubectlRemedies.POD + "topologySpreadConstraints"))
                .map(any -> KubectlRemedies.command(object, "rollout restart")),
            KubectlRemedies.spread(cluster, workload).stream())
        .toList();
  }
}
