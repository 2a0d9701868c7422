package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains what slow or stalled disks under etcd do to requests. */
record DiskReasons(KubeSoftware cluster) {
  /** etcd's heartbeat. Without a fault, a faster sync is not worth a line. */
  private static final long SLOW_NANOS = 100 * Times.MILLISECOND;

  private SimDisk disk(String name) {
    return cluster.infrastructure().machine(name).disk();
  }

  private List<String> slowMembers() {
    return cluster.liveMembers().stream()
        .filter(name ->
            disk(name).faults().stalled()
                || disk(name).faults().isSlow()
                || disk(name).lastSyncNanos() > SLOW_NANOS)
        .toList();
  }

  /** Returns a line for each member with a slow disk. */
  Stream<String> describe() {
    return slowMembers().stream()
        .map(name ->
            "etcd on %s: %s"
                .formatted(
                    name,
                    disk(name).faults().stalled()
                        ? "its disk is stalled"
                        : "its disk is slow, and its last sync took "
                            + Quantities.duration(disk(name).lastSyncNanos())));
  }

  /**
   * Returns the effect if every write waits for a slow disk: that of the leader, or one of each
   * quorum.
   */
  Optional<Conclusion> ofAllWrites() {
    List<String> slow = slowMembers();
    boolean delays =
        cluster.facts().leader().filter(slow::contains).isPresent()
            || cluster.liveMembers().size() - slow.size()
                < cluster.facts().quorum(cluster.facts().managers());
    return slow.isEmpty() || !delays
        ? Optional.empty()
        : Optional.of(
            new Conclusion(
                "every write waits for the disk of etcd on "
                    + Quantities.names(slow)
                    + "; one that takes 7 s fails, and the scheduler and the controllers exit when"
                    + " they cannot renew their leases for 10 s",
                "etcd syncs each write to disk before it counts",
                "give etcd a faster disk, or one of its own"));
  }

  /** Returns the effect of any slow disk. */
  Optional<Conclusion> ofDisks() {
    List<String> slow = slowMembers();
    return slow.isEmpty()
        ? Optional.empty()
        : ofAllWrites()
            .or(() ->
                Optional.of(
                    new Conclusion(
                        "requests to "
                            + Quantities.names(slow)
                            + " wait for a slow disk; the other members of etcd commit without"
                            + " it",
                        "each API server uses only the member of etcd on its machine",
                        "give that member a faster disk, before another one fails")));
  }
}
