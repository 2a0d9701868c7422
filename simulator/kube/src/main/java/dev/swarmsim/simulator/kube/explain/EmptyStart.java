package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.List;
import java.util.Optional;

/**
 * The control planes whose etcd was started on an empty data directory by mistake.
 *
 * @param copies the directories of all machines that have the cluster's objects
 */
public record EmptyStart(List<String> machines, List<String> copies, boolean staticPods) {
  /** Returns empty if there is no such control plane. */
  public static Optional<EmptyStart> of(KubeSoftware cluster) {
    List<String> machines =
        cluster.controlPlanes().stream()
            .filter(name -> cluster.node(name).etcdPod().hasStartedEmpty())
            .toList();
    List<String> copies = cluster.etcd().copiesOfCluster();
    return machines.isEmpty()
        ? Optional.empty()
        : Optional.of(new EmptyStart(machines, copies, cluster.hasStaticPods()));
  }

  /** Returns the cause, and a remedy that deletes nothing. */
  public Conclusion conclusion() {
    return new Conclusion(
        "etcd on %s was started without data, so it lacks the cluster's earlier objects"
            .formatted(Quantities.names(machines)),
        "etcd reads only the directory in --data-dir, and takes an empty one for a first start"
            + (staticPods
                ? "; that path is in its container, and the volume etcd-data leads it to the"
                    + " machine"
                : ""),
        copies.isEmpty()
            ? "restore a snapshot, if you have one"
            : "reset no machine, and delete nothing: the data is in %s%s; %s, or restore from one of these"
                .formatted(
                    Quantities.names(copies),
                    copies.size() > 1 ? ", and the latest in " + copies.getFirst() : "",
                    staticPods
                        ? "in etcd.yaml, let --data-dir be the mountPath of the volume etcd-data,"
                            + " let its hostPath be the directory that you want, and then restart"
                            + " the API server"
                        : "start etcd with its former --data-dir"));
  }
}
