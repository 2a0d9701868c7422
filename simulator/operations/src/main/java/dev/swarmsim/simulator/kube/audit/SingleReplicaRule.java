package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.simulator.audit.Remedy;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds servers with one replica. */
final class SingleReplicaRule {
  private SingleReplicaRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    return cluster.eachRunning(SingleReplicaRule::find);
  }

  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    if (cluster.state().desired(workload) != 1 || !PodTraits.isReplaced(cluster.sample(workload))) {
      return Optional.empty();
    }
    return PodTraits.asServer(cluster, workload)
        .flatMap(
            entrance ->
                cluster
                    .commonPlace(workload)
                    .map(
                        loss ->
                            new Weakness(
                                KubeAuditRule.SINGLE_REPLICA,
                                Severity.MEDIUM,
                                cluster.subject(workload),
                                "%s %s and has one replica.".formatted(workload.label(), entrance),
                                KubeTrial.powerCut(loss, run -> run.gap(workload)),
                                () -> remedies(cluster, workload),
                                "")));
  }

  private static List<Remedy> remedies(AuditedKube cluster, KubeWorkload workload) {
    if (cluster.state().object(workload).isEmpty()) {
      return List.of();
    }
    Remedy scale =
        KubectlRemedies.scale(cluster, workload, 2)
            .provided("Two copies of the program must be able to run side by side.");
    return Stream.concat(
            Stream.of(scale),
            KubectlRemedies.spread(cluster, workload).stream()
                .limit(1)
                .map(
                    spread ->
                        spread
                            .then(scale)
                            .inSource(spread.source() + "; in that " + scale.source())))
        .toList();
  }
}
