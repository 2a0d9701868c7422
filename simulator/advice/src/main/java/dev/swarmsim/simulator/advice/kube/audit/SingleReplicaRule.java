package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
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
    Optional<String> entrance = PodTraits.asServer(cluster, workload);
    Optional<Loss<Tree>> place =
        entrance.isEmpty() ? Optional.empty() : cluster.commonPlace(workload);
    if (place.isEmpty()) {
      return Optional.empty();
    }
    String subject = cluster.subject(workload);
    String text = "%s %s and has one replica.".formatted(workload.label(), entrance.get());
    Weakness.Trial trial =
        Event.loss(place.get(), Tree::name).shows(run -> run.gap(workload.subject()));
    var weakness =
        new Weakness(KubeAuditRule.SINGLE_REPLICA, Severity.MEDIUM, subject, text, trial);
    return Optional.of(weakness.curedBy(() -> remedies(cluster, workload)));
  }

  private static List<Remedy> remedies(AuditedKube cluster, KubeWorkload workload) {
    if (cluster.state().object(workload).isEmpty()) {
      return List.of();
    }
    Remedy scale =
        KubectlRemedies.scale(cluster, workload, 2)
            .provided("Two replicas of the program must be able to run side by side.");
    List<Remedy> spread = KubectlRemedies.spread(cluster, workload);
    if (spread.isEmpty()) {
      return List.of(scale);
    }
    Remedy first = spread.getFirst();
    return List.of(
        scale, first.then(scale).inSource(first.source() + "; in that " + scale.source()));
  }
}
