package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Percentages;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds deployments whose rollout stops all pods before a new one is ready. */
final class RolloutGapRule {
  private RolloutGapRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    return cluster.eachRunning(RolloutGapRule::find);
  }

  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    Tree object = cluster.state().object(workload);
    Tree pod = cluster.sample(workload);
    int replicas = cluster.state().desired(workload);
    boolean recreates = object.text("spec.strategy.type").equals("Recreate");
    if (!workload.is(ApiKind.DEPLOYMENT)
        || !PodLevels.rolls(object)
        || PodLevels.isUnfinished(object)
        || (!recreates
            && Percentages.of(
                    object.at("spec.strategy.rollingUpdate.maxUnavailable"), replicas, false)
                < replicas)) {
      return Optional.empty();
    }
    boolean hasRoom = cluster.model().refusal(PodTraits.successor(pod)).isEmpty();
    // The gap of a single pod, or of pods that share data, is the price of never running two
    // versions.
    if (replicas == 1
        ? !hasRoom || PodTraits.asServer(cluster, workload).isEmpty()
        : recreates && !PodTraits.dataVolumes(pod).isEmpty()) {
      return Optional.empty();
    }
    Tree strategy =
        Tree.of(
            "type",
            "RollingUpdate",
            "rollingUpdate",
            Tree.of("maxSurge", 1, "maxUnavailable", replicas == 1 ? 0 : 1));
    Remedy remedy =
        KubectlRemedies.set(object, "spec.strategy", strategy)
            .provided("Two versions must be able to run together.");
    String pods = replicas == 1 ? "its only pod" : "all its " + replicas + " pods";
    String text =
        "An update of %s stops %s before a new one is ready.".formatted(workload.label(), pods);
    Weakness.Trial trial =
        Event.of(Event.Kind.UPDATE, workload.subject())
            .shows(run -> run.gap(workload.subject()).or(() -> run.unfinished(workload.subject())));
    String subject = cluster.subject(workload);
    var weakness = new Weakness(KubeAuditRule.UPDATE_GAP, Severity.MEDIUM, subject, text, trial);
    return Optional.of(weakness.curedBy(() -> List.of(remedy)));
  }
}
