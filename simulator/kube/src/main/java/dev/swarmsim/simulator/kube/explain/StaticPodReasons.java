package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.repair.ManifestFaults;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains what keeps a kubelet from running the control plane: its own files, or the manifests.
 */
record StaticPodReasons(KubeSoftware cluster) {
  private Optional<KubeadmNode> running(String machine) {
    return Optional.ofNullable(cluster.node(machine))
        .filter(node -> node.host().machine().powered())
        .flatMap(KubeNode::kubeadm);
  }

  /** Returns a line for each program that does not run, or has been restarted. */
  Stream<String> describe() {
    var lines = new ArrayList<String>();
    for (String machine : cluster.controlPlanes()) {
      for (PlaneProgram program : PlaneProgram.values()) {
        running(machine)
            .flatMap(own -> own.containers().newest(program))
            .flatMap(StaticPodReasons::state)
            .ifPresent(
                state -> lines.add("%s on %s %s".formatted(program.command(), machine, state)));
      }
    }
    return lines.stream();
  }

  private static Optional<String> state(PlaneContainer container) {
    int restarts = container.instance().attempt();
    String count = restarts == 0 ? "" : ", after " + Quantities.count(restarts, "restart");
    if (!container.runs()) {
      return Optional.of(
          "has exited with %d%s%s"
              .formatted(
                  container.instance().exitCode(),
                  count,
                  container.error().isEmpty() ? "" : ": " + container.error()));
    }
    return container.isStopping()
        ? Optional.of("is being stopped" + count)
        : Optional.of("runs" + count).filter(_ -> restarts > 0);
  }

  /** Returns the faults in the files of one machine. */
  Stream<Conclusion> conclusions(String machine) {
    Optional<KubeadmNode> own = running(machine);
    if (own.isEmpty()) {
      return Stream.empty();
    } else if (own.get().isControlPlane() && cluster.node(machine).isReplaced()) {
      return Stream.of(
          new Conclusion(
              machine + " is an empty machine, and no part of the cluster",
              "its kubelet has no configuration until kubeadm join writes one",
              "run there what kubeadm token create --print-join-command --certificate-key KEY"
                  + " prints"));
    }
    Stream<Conclusion> ofFiles =
        new ManifestFaults(cluster, machine)
            .faults().stream().map(ManifestFaults.Fault::conclusion);
    if (own.get().kubeletError().isPresent() || !own.get().isControlPlane()) {
      return ofFiles;
    } else if (cluster.node(machine).host().machine().process(KubeNode.KUBELET).isEmpty()) {
      return Stream.of(
          new Conclusion(
              "the kubelet on %s does not run, so no program there is restarted, and no change of a manifest has an effect"
                  .formatted(machine),
              "the control plane consists of static pods",
              "systemctl start kubelet"));
    }
    return Stream.concat(ofFiles, ofData(machine, own.get()).stream());
  }

  /**
   * Reports an etcd whose data directory was changed while it runs. It keeps its open files, so the
   * change takes effect only at its next start.
   */
  private Optional<Conclusion> ofData(String machine, KubeadmNode own) {
    return own.containers()
        .running(PlaneProgram.ETCD)
        .filter(_ -> cluster.node(machine).etcdPod().hasReplacedFiles())
        .map(container ->
            new Conclusion(
                "etcd on %s still uses its old files, which are no longer in its data directory"
                    .formatted(machine),
                "a process keeps its open files, and a stopped kubelet stops no container",
                "put the files back, or save a snapshot; to use what is there now, then run"
                    + " crictl stop "
                    + container.id().substring(0, 13)));
  }
}
