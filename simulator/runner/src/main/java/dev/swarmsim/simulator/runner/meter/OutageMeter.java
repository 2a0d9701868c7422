package dev.swarmsim.simulator.runner.meter;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reports when a cluster takes no writes, has too few ready replicas, or fails its visitors.
 *
 * <p>A listener receives the present reading, and a new one at the end of each instant at which it
 * may have changed. Reading a large cluster is expensive, so such a reading waits for the next
 * multiple of an interval that grows with the cluster. Nothing here schedules an event, so it
 * changes no trace.
 */
public final class OutageMeter {
  /** What each workload and each replica adds to the interval. */
  private static final long NANOS_PER_REPLICA = 50_000;

  /**
   * What each node and each replica adds to the interval, for each node at which visitors enter.
   */
  private static final long NANOS_PER_ROUTE = 100_000;

  /** A second can be halved this often without a remainder, to about 2 ms. */
  private static final int MAX_HALVINGS = 9;

  private final SimCluster cluster;
  private final LongSupplier reader;
  private long intervalNanos = 1;

  private OutageMeter(SimCluster cluster, LongSupplier reader) {
    this.cluster = cluster;
    this.reader = reader;
  }

  /**
   * @param reader reads the cluster, and returns the longest interval that its work calls for
   */
  private static void watch(SimCluster cluster, Set<WorldPart> parts, LongSupplier reader) {
    Infrastructure infrastructure = cluster.infrastructure();
    Runnable read =
        infrastructure.changes().ifChanged(parts, new OutageMeter(cluster, reader)::readIfDue);
    infrastructure
        .queue()
        .instants()
        .observe(() -> {
          read.run();
          return true;
        });
  }

  /**
   * Reads at the next multiple of the interval. That time does not depend on the time of the last
   * reading, so an extra reading does not shift the later ones.
   */
  private void readIfDue() {
    long dueNanos = Math.ceilDiv(cluster.view().nowNanos(), intervalNanos) * intervalNanos;
    if (cluster.infrastructure().changes().hasCome(dueNanos)) {
      intervalNanos = rounded(reader.getAsLong());
    }
  }

  /**
   * Rounds an interval down to whole seconds, or to 1/2, 1/4 and so on to 1/512 s. A shorter
   * interval becomes 1 ns, which means no wait.
   */
  private static long rounded(long nanos) {
    for (int halvings = 0; halvings <= MAX_HALVINGS; halvings++) {
      long part = SECOND_NANOS >> halvings;
      if (nanos >= part) {
        return nanos / part * part;
      }
    }
    return 1;
  }

  /**
   * Reports why the fact {@code writable} is false; empty while it is true. These readings are
   * never delayed.
   */
  public static void watchWrites(SimCluster cluster, Consumer<Optional<FactReason>> listener) {
    watch(
        cluster,
        EnumSet.of(WorldPart.MACHINES),
        () -> {
          listener.accept(cluster.writeObstacle());
          return 0;
        });
  }

  /** Like {@link #watchWrites}, from the time at which the cluster has formed. */
  public static void watchWritesAfterStart(
      SimCluster cluster, Consumer<Optional<FactReason>> listener) {
    long planned =
        cluster.setup().machines().stream()
            .filter(one -> one.part() == NodePlan.Part.MANAGER)
            .count();
    var starts = new FirstStarts(cluster);
    watch(
        cluster,
        EnumSet.of(WorldPart.MACHINES, WorldPart.OBJECTS),
        () -> {
          Optional<FactReason> obstacle = cluster.writeObstacle();
          // Each manager that joins stops the writes for a moment.
          boolean formed = obstacle.isEmpty() && cluster.facts().managers() >= planned;
          if (starts.hasStarted("cluster", cluster.view().liveMembers().size(), formed)) {
            listener.accept(obstacle);
          }
          return 0;
        });
  }

  /** Reports the facts {@code ready} and {@code replicas} of all workloads. */
  public static void watchReplicas(
      SimCluster cluster, Consumer<SortedMap<String, ReplicaCount>> listener) {
    watch(
        cluster,
        EnumSet.allOf(WorldPart.class),
        () -> {
          SortedMap<String, ReplicaCount> counts = cluster.replicaCounts();
          listener.accept(counts);
          long size = counts.values().stream().mapToLong(count -> 1L + count.desired()).sum();
          return Math.min(SECOND_NANOS, size * NANOS_PER_REPLICA);
        });
  }

  /** Reports the routes behind the fact {@code answers}, for each port that visitors use. */
  public static void watchVisitors(Visitors visitors, Consumer<List<Visitors.OfPort>> listener) {
    watch(
        visitors.cluster(),
        EnumSet.allOf(WorldPart.class),
        () -> {
          List<Visitors.OfPort> ports = visitors.read();
          listener.accept(ports);
          long nanos = ports.stream().mapToLong(Visitors.OfPort::work).sum() * NANOS_PER_ROUTE;
          // Visitors come once a second, so a longer interval is worth ten times the work.
          return Math.max(Math.min(SECOND_NANOS, nanos), nanos / 10);
        });
  }
}
