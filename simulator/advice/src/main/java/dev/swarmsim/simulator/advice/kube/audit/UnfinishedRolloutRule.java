package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
import java.util.stream.Stream;

/** Finds rollouts that are stuck or paused now, while old pods still serve. */
final class UnfinishedRolloutRule {
  private UnfinishedRolloutRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    return cluster
        .lasting()
        .filter(workload -> applies(cluster.state(), workload))
        .map(workload -> weakness(cluster, workload));
  }

  static boolean applies(KubeState state, KubeWorkload workload) {
    return PodLevels.isUnfinished(state.object(workload)) && !state.ready(workload).isEmpty();
  }

  private static Weakness weakness(AuditedKube cluster, KubeWorkload workload) {
    KubeState state = cluster.state();
    Tree object = state.object(workload);
    if (object.flag("spec.paused")) {
      return new Weakness(
          KubeAuditRule.UPDATE_UNFINISHED,
          Severity.MEDIUM,
          cluster.subject(workload),
          "The rollout of %s is paused, so some of its pods are old.".formatted(workload.label()),
          new Weakness.Visible(KubectlRemedies.on(workload, "describe")),
          () ->
              List.of(
                  KubectlRemedies.command(object, "rollout resume")
                      .inSource(KubectlRemedies.inManifest(object, "remove spec.paused"))),
          "");
    }
    boolean waits =
        !state.pending(workload).isEmpty() || PodShortfalls.rejection(state, workload).isPresent();
    return new Weakness(
        KubeAuditRule.UPDATE_UNFINISHED,
        Severity.HIGH,
        cluster.subject(workload),
        "The rollout of %s is stuck, with %s of %s ready: %s."
            .formatted(
                workload.label(),
                state.ready(workload).size(),
                Prose.count(state.desired(workload), "pod"),
                PodShortfalls.reason(state, workload).text()),
        NotRunningRule.pods(state, workload),
        () ->
            Stream.concat(
                    Stream.of(object)
                        .filter(_ -> waits && !workload.is(ApiKind.STATEFUL_SET))
                        .map(KubectlRemedies::stopFirst),
                    KubectlRemedies.undo(state, workload))
                .toList(),
        "",
        NotRunningRule.doubts(cluster, workload));
  }
}
