package dev.swarmsim.simulator.runner.meter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures which tasks or pods of one workload run, and how their number changes. */
public final class ReplicaGauge<T> {
  private final List<T> initial;
  private final long startNanos;
  private final List<Period<T>> endedLifetimes = new ArrayList<>();
  private final List<Period<Integer>> endedLevels = new ArrayList<>();
  private final PeriodLog<T> running;
  private final PeriodLog<Integer> level = new PeriodLog<>(endedLevels::add);
  private long changedNanos;

  /**
   * @param initial the replicas that run at {@code startNanos}
   */
  public ReplicaGauge(List<T> initial, Function<T, String> id, long startNanos) {
    this.initial = initial;
    this.startNanos = startNanos;
    this.running = new PeriodLog<>(id, endedLifetimes::add);
    running.setAll(initial, Long.MIN_VALUE);
    sample(startNanos);
  }

  /** Records the latest version of a replica, and returns whether it has started or stopped. */
  public boolean update(T replica, boolean runs, long nowNanos) {
    return running.set(replica, runs, nowNanos);
  }

  /** Records that some replicas have stopped, and returns whether there were any. */
  public boolean stopIf(Predicate<T> stops, long nowNanos) {
    List<T> stopping = running.lasting().stream().map(Period::value).filter(stops).toList();
    stopping.forEach(replica -> update(replica, false, nowNanos));
    return !stopping.isEmpty();
  }

  /** Records a change of the workload, which may have left the number of replicas as it was. */
  public void sample(long nowNanos) {
    changedNanos = nowNanos - startNanos;
    level.setAll(List.of(running.size()), changedNanos);
  }

  /** Returns the time from the start to the last sample. */
  public long changedNanos() {
    return changedNanos;
  }

  /** Returns the sampled numbers of running replicas. Their times count from the start. */
  public List<Period<Integer>> levels() {
    return Stream.concat(endedLevels.stream(), level.lasting().stream()).toList();
  }

  /** Returns the total time between the last replica stopping and another running. */
  public long gapNanos() {
    return endedLevels.stream()
        .skip(1)
        .filter(one -> one.value() == 0)
        .mapToLong(Period::nanos)
        .sum();
  }

  /** Returns the replicas that ran at the start, and have stopped or restarted since. */
  public List<T> stopped() {
    return initial.stream().filter(replica -> !isKept(replica)).toList();
  }

  /** Returns the replicas that run now, and have started or restarted since the start. */
  public List<T> started() {
    return running.lasting().stream().map(Period::value).filter(one -> !isKept(one)).toList();
  }

  private boolean isKept(T replica) {
    return running.find(replica).filter(Period::heldAtStart).isPresent();
  }

  /** Returns each time in which a replica has run. */
  public List<Period<T>> lifetimes() {
    return Stream.concat(endedLifetimes.stream(), running.lasting().stream()).toList();
  }
}
