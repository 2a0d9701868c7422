package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.run.explain.Conclusion;

/**
 * Explains a broken pod that its stateful set does not replace, although the template has changed.
 */
record StatefulReasons(ObjectCache objects) {

  /**
   * Returns the cause of a pod that is not ready, with the remedy that works. Correcting the
   * template does not reach a pod for which its set waits (Kubernetes issue 67250).
   */
  Conclusion amend(Tree pod, Conclusion cause) {
    Tree owner = Owners.controller(pod);
    Tree set =
        objects
            .find(ApiKind.STATEFUL_SET, pod.namespace(), owner.text("name"))
            .filter(one -> one.uid().equals(owner.text("uid")))
            .orElse(Tree.EMPTY);
    boolean manual = set.text("spec.updateStrategy.type").equals("OnDelete");
    if (!(manual || set.text("spec.podManagementPolicy").equals("OrderedReady"))
        || !isOutdated(pod, set)) {
      return cause;
    }
    return new Conclusion(
        cause.effect()
            + "; it has an earlier template, and the stateful set "
            + (manual ? "replaces no pod by itself" : "replaces no pod until this one is ready"),
        cause.setting()
            + "; "
            + (manual ? "updateStrategy: OnDelete" : "podManagementPolicy: OrderedReady"),
        "kubectl delete pod %s%s, which returns with the present template"
            .formatted(
                pod.name(), pod.namespace().equals("default") ? "" : " -n " + pod.namespace()));
  }

  /** A pod below the partition would return as it is. */
  private static boolean isOutdated(Tree pod, Tree set) {
    long index =
        pod.labels().value("apps.kubernetes.io/pod-index").matches("[0-9]{1,10}")
            ? Long.parseLong(pod.labels().value("apps.kubernetes.io/pod-index"))
            : 0;
    boolean held =
        index
            < set.number("spec.ordinals.start")
                + set.number("spec.updateStrategy.rollingUpdate.partition");
    String revision = set.text(held ? "status.currentRevision" : "status.updateRevision");
    return !revision.isEmpty() && !revision.equals(pod.labels().value("controller-revision-hash"));
  }
}
