package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.imported.ObservedPrograms;
import dev.swarmsim.simulator.kube.node.PodHost;

/** Reads the committed objects and the machines of a running cluster, with or without a quorum. */
record KubeProbe(KubeSoftware software, PodRejections rejections, KubeUnknowns unknowns) {
  ObjectCache objects() {
    return software.objects();
  }

  /** Returns whether a node's machine is up. A node may have been created without one. */
  boolean isUp(String node) {
    KubeNode machine = software.node(node);
    return machine != null && machine.host().machine().up();
  }

  /** Returns whether a pod is ready, is not being deleted, and really runs. */
  boolean serves(Tree pod) {
    return Pods.isReady(pod) && !pod.isDeleting() && runs(pod);
  }

  /** The status of a pod outlives its machine. */
  boolean runs(Tree pod) {
    KubeNode machine = software.node(Pods.node(pod));
    return machine != null
        && machine.host().sandbox(pod.uid()).filter(PodHost.Sandbox::runs).isPresent();
  }

  KubeWorkload workload(Tree pod) {
    return KubeWorkload.of(ApiKind.POD, pod, objects());
  }

  static int restarts(Tree pod) {
    return ObservedPrograms.statuses(pod).stream()
        .mapToInt(status -> status.count("restartCount"))
        .sum();
  }
}
