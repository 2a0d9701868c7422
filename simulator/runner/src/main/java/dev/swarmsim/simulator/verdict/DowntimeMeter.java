package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.ReplicaCount;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.time.WorldPart;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Finds the periods in which workloads have too few ready replicas, in whole seconds. */
public final class DowntimeMeter {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * A period, in the time since the boot.
   *
   * @param none whether no replica was ready; else some were
   */
  public record Period(String workload, long fromNanos, long toNanos, boolean none) {
    public long nanos() {
      return toNanos - fromNanos;
    }

    private Period until(long nanos) {
      return new Period(workload, fromNanos, Math.max(fromNanos, nanos), none);
    }
  }

  private final SimStage stage;
  private final Consumer<Period> ended;
  private final Map<String, Period> open = new TreeMap<>();
  private long secondNanos;

  /**
   * @param ended receives each period at its end
   */
  public DowntimeMeter(SimStage stage, Consumer<Period> ended) {
    this.stage = stage;
    this.ended = ended;
    Runnable sample =
        stage
            .cluster()
            .infrastructure()
            .changes()
            .ifChanged(EnumSet.allOf(WorldPart.class), this::sample);
    stage.afterEachEvent(() -> {
      // In the first second, an imported cluster only takes up its state.
      secondNanos =
          Math.max(1, Math.ceilDiv(stage.nowNanos() - stage.bootNanos(), SECOND_NANOS))
              * SECOND_NANOS;
      if (stage.nextNanos() - stage.bootNanos() > secondNanos) {
        sample.run();
      }
    });
  }

  private void sample() {
    var lacking = new TreeMap<>(stage.cluster().replicaCounts());
    lacking.values().removeIf(count -> count.ready() >= count.desired());
    for (Period period : List.copyOf(open.values())) {
      ReplicaCount count = lacking.get(period.workload());
      if (count == null || period.none() != (count.ready() == 0)) {
        ended.accept(open.remove(period.workload()).until(secondNanos));
      }
    }
    lacking.forEach((name, count) ->
        open.putIfAbsent(name, new Period(name, secondNanos, secondNanos, count.ready() == 0)));
  }

  /** Returns the periods that have not ended, up to a time. */
  public List<Period> lasting(long endNanos) {
    return open.values().stream().map(period -> period.until(endNanos)).toList();
  }
}
