package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
import java.util.ArrayList;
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
    Optional<Loss<Tree>> place = pods < 2 ? Optional.empty() : cluster.commonPlace(workload);
    return place.map(loss -> weakness(cluster, workload, pods, loss));
  }

  private static Weakness weakness(
      AuditedKube cluster, KubeWorkload workload, int pods, Loss<Tree> loss) {
    Optional<String> disk = PodTraits.diskClaim(cluster.state(), workload);
    String why =
        disk.map(claim -> "since they share the ReadWriteOnce claim " + claim)
            .orElse("although they may run elsewhere");
    String text =
        "All %s pods of %s run %s, %s."
            .formatted(pods, workload.label(), AuditedKube.at(loss), why);
    String subject = cluster.subject(workload);
    Weakness.Trial trial = Event.loss(loss, Tree::name).shows(run -> run.gap(workload.subject()));
    var weakness = new Weakness(KubeAuditRule.NOT_SPREAD, Severity.MEDIUM, subject, text, trial);
    if (disk.isPresent()) {
      return weakness.advising(StuckRolloutRule.OWN_CLAIMS);
    }
    if (cluster.sample(workload).has("spec.affinity.podAffinity")) {
      String hint = "The pods' podAffinity may keep them together.";
      weakness = weakness.advising(Weakness.AdviceRole.DIAGNOSIS, hint);
    }
    return weakness.curedBy(() -> remedies(cluster, workload)).sharing(loss.name());
  }

  /** Pods that already have rules for their spread were placed when other nodes were missing. */
  private static List<Remedy> remedies(AuditedKube cluster, KubeWorkload workload) {
    Tree object = cluster.state().object(workload);
    var remedies = new ArrayList<>(KubectlRemedies.spread(cluster, workload));
    if (PodLevels.rolls(object) && object.has(KubectlRemedies.POD + "topologySpreadConstraints")) {
      remedies.addFirst(KubectlRemedies.command(object, "rollout restart"));
    }
    return remedies;
  }
}
