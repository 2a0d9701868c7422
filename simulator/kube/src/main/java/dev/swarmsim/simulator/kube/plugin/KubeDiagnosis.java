package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.cluster.reason.Diagnosis;
import dev.swarmsim.simulator.cluster.reason.FactReason;
import dev.swarmsim.simulator.cluster.reason.FactReason.Kind;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.diagram.KubeWorkloads;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why a node cannot report, and why the pods of a workload do not run. */
record KubeDiagnosis(KubeSoftware cluster) implements Diagnosis {
  @Override
  public Optional<FactReason> ofNode(String node) {
    if (cluster.node(node).hasEtcdFailed()) {
      return Optional.of(Kind.NODE_FAILED.of(node).quoting("etcd cannot use its log on disk"));
    }
    Optional<String> exit = cluster.node(node).etcdExit();
    if (exit.isPresent()) {
      return Optional.of(Kind.NODE_FAILED.of(node).quoting("etcd exits: " + exit.get()));
    }
    boolean cutOff =
        cluster.controlPlanes().stream()
            .noneMatch(plane -> plane.equals(node) || cluster.reachesApi(node, plane));
    return cutOff ? Optional.of(Kind.NODE_CUT_OFF.of(node)) : Optional.empty();
  }

  @Override
  public List<FactReason> ofMissingUnits(String workload) {
    List<Tree> pods =
        cluster.objects().all(ApiKind.POD).stream()
            .filter(pod -> PodHost.belongs(pod, workload))
            .toList();
    if (pods.isEmpty() && !exists(WorkloadName.of(workload))) {
      return List.of(Kind.NO_WORKLOAD.of(workload));
    }
    // A pod that has ended counts only while it has no successor.
    long active = pods.stream().filter(Pods::isActive).count();
    boolean replaced = active > 0 && active >= cluster.facts().replicas(workload);
    var reasons = new ArrayList<FactReason>();
    for (Tree pod : pods) {
      boolean runs =
          host(pod)
              .flatMap(host -> host.sandbox(pod.uid()))
              .filter(PodHost.Sandbox::runs)
              .isPresent();
      if (!runs && (Pods.isActive(pod) || !replaced)) {
        reasons.add(ofPod(pod, workload));
      }
    }
    return reasons;
  }

  private boolean exists(WorkloadName name) {
    return KubeWorkloads.KINDS.stream()
        .flatMap(kind -> cluster.objects().all(kind).stream())
        .anyMatch(one -> one.name().equals(name.name()) && name.appliesTo(one.namespace()));
  }

  private FactReason ofPod(Tree pod, String workload) {
    if (host(pod).filter(host -> !host.machine().up()).isPresent()) {
      return Kind.NODE_LOST.of(Pods.node(pod));
    }
    PodState state = PodState.of(pod).orElseThrow();
    Kind kind =
        switch (state.word()) {
          case PENDING -> state.detail().isEmpty() ? Kind.UNSCHEDULED : Kind.UNPLACED;
          case STARTING -> Kind.STARTING;
          case WAITING ->
              state.detail().equals("CrashLoopBackOff") ? Kind.EXITED : Kind.CANNOT_START;
          case RUNNING, NOT_READY, COMPLETE, FAILED -> Kind.EXITED;
          case TERMINATING -> Kind.REPLACING;
        };
    return kind.of(workload).quoting(state.detail());
  }

  private Optional<PodHost> host(Tree pod) {
    return Optional.ofNullable(cluster.node(Pods.node(pod))).map(KubeNode::host);
  }
}
