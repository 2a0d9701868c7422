package dev.swarmsim.simulator.kube.plan;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.plan.Rollout;
import java.util.List;
import java.util.Optional;

/** Reads how the rollout of a workload has ended. */
final class PodRollout {
  private PodRollout() {}

  /** Judges a workload by the state in which the cluster has settled. */
  static Rollout of(
      WorkloadImpact impact, KubeState before, KubeState after, KubeUnknowns unknowns) {
    KubeWorkload workload = impact.workload();
    int desired = after.desired(workload);
    // A daemon set also has pods for the nodes that are down.
    List<Tree> waiting =
        after.pods(workload).stream()
            .filter(pod -> !pod.isDeleting() && !after.serves(pod))
            .filter(
                pod ->
                    !workload.is(ApiKind.DAEMON_SET) || after.isUp(Nodes.pinned(pod.tree("spec"))))
            .toList();
    int pending = (int) waiting.stream().filter(pod -> Pods.node(pod).isEmpty()).count();
    Tree object = after.object(workload);
    boolean untouched =
        impact.durationNanos() == 0
            && object.tree("spec").equals(before.object(workload).tree("spec"));
    boolean lacksPods =
        !workload.is(ApiKind.DAEMON_SET)
            && !workload.isJob()
            && impact.after() < (workload.builtIn().isEmpty() ? impact.before() : desired);
    Rollout.Ending ending = Rollout.Ending.CONVERGED;
    if (!untouched && !workload.is(ApiKind.CRON_JOB)) {
      if (!waiting.isEmpty()) {
        ending = pending > 0 ? Rollout.Ending.PENDING : Rollout.Ending.FAILING;
      } else if (lacksPods || PodShortfalls.rejection(after, workload).isPresent()) {
        ending = Rollout.Ending.UNFINISHED;
      } else if (object.flag("spec.paused")
          && !object.tree("spec.template").equals(before.object(workload).tree("spec.template"))) {
        return new Rollout(
            impact,
            desired,
            0,
            Rollout.Ending.PAUSED,
            "it is paused; kubectl rollout resume continues it",
            Optional.empty());
      }
    }
    if (ending == Rollout.Ending.CONVERGED) {
      return new Rollout(impact, desired, 0, ending, "", Optional.empty());
    }
    return new Rollout(
        impact,
        desired,
        pending,
        ending,
        PodShortfalls.reason(after, workload),
        unknowns
            .ofShortfall(after, workload, List.of())
            .or(
                () ->
                    unknowns.unread(ApiKind.SECRET).stream()
                        .filter(any -> waiting.stream().anyMatch(pod -> lacksSecret(after, pod)))
                        .findFirst()));
  }

  private static boolean lacksSecret(KubeState state, Tree pod) {
    return PodState.waiting(pod)
            .filter(
                status -> status.text("state.waiting.message").matches("secret .*|.* in Secret .*"))
            .isPresent()
        || (!Pods.node(pod).isEmpty()
            && pod.trees("spec.volumes").stream()
                .map(volume -> volume.tree("secret"))
                .anyMatch(
                    secret ->
                        !secret.isEmpty()
                            && !secret.flag("optional")
                            && state
                                .objects()
                                .find(ApiKind.SECRET, pod.namespace(), secret.text("secretName"))
                                .isEmpty()));
  }
}
