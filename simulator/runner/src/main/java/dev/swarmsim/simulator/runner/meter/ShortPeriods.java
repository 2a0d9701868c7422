package dev.swarmsim.simulator.runner.meter;

import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Turns the meter's readings into the periods in which workloads have too few ready replicas. */
public final class ShortPeriods {
  /**
   * A workload that has too few ready replicas.
   *
   * @param none true if it has no ready replica, false if it has some
   */
  public record Shortage(String workload, boolean none) {}

  private final PeriodLog<Shortage> log;

  /**
   * @param ended receives each period at its end. Its times count from the boot
   */
  public ShortPeriods(SimCluster cluster, long bootNanos, Consumer<Period<Shortage>> ended) {
    this.log = new PeriodLog<>(ended);
    OutageMeter.watchReplicas(
        cluster, counts -> log.setAll(shortages(counts), cluster.view().nowNanos() - bootNanos));
  }

  private static List<Shortage> shortages(Map<String, ReplicaCount> counts) {
    return counts.entrySet().stream()
        .filter(one -> one.getValue().isShort())
        .map(one -> new Shortage(one.getKey(), one.getValue().ready() == 0))
        .toList();
  }

  /** Returns the periods that have not ended, cut off at {@code endNanos}. */
  public List<Period<Shortage>> lasting(long endNanos) {
    return log.lasting().stream().map(period -> period.until(endNanos)).toList();
  }
}
