package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.simulator.kube.EtcdSpace;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains the size of etcd's database, and its alarm NOSPACE. */
record SpaceReasons(KubeSoftware cluster) {
  /** Returns a line for each member that runs, if the quota is not far. */
  Stream<String> describe() {
    var space = new EtcdSpace(cluster);
    boolean matters =
        space.isAlarmed() || cluster.controlPlanes().stream().anyMatch(space::isTight);
    return (matters ? cluster.liveMembers() : List.<String>of())
        .stream()
            .map(name ->
                "etcd on %s: a file of %s, %s in use, a quota of %s"
                    .formatted(
                        name,
                        size(space.file(name).sizeBytes()),
                        size(cluster.node(name).etcd().orElseThrow().store().usedBytes()),
                        size(space.file(name).quotaBytes())));
  }

  private static Quantity size(long bytes) {
    return Quantity.ofBytes(Math.ceilDiv(bytes, 1024) * 1024);
  }

  /** Returns the alarm's effect; empty without the alarm. */
  Optional<Conclusion> alarm() {
    return Optional.of(
            new Conclusion(
                "etcd has the alarm NOSPACE, so every write fails and the controllers lose their"
                    + " leases; reads and deletions work, and containers keep running",
                "--quota-backend-bytes, which limits the file of each member, with its free space",
                "etcdctl compact, then defrag on every member, then disarm"))
        .filter(_ -> new EtcdSpace(cluster).isAlarmed());
  }
}
