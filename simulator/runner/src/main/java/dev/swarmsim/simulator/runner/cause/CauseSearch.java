package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.Reroll;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Searches for the time at which a failure became inevitable, to a thousandth of the run's length.
 *
 * <p>Runs are spent where the answer is open. One run that avoids the failure settles its time, so
 * the bisection and the samples across the run get only a fifth of the runs each. The first time
 * without such a run is then confirmed with all of them. If that fails, the search continues from
 * there.
 *
 * <p>The result is statistical: with 20 runs, a failure with a probability of 95% passes as
 * inevitable in about two of five cases. More runs reduce this error.
 */
public final class CauseSearch {

  private static final long MIN_RESOLUTION_NANOS = 1_000_000;
  private static final int RESOLUTION_DIVISOR = 1000;
  private static final int BATCHES = 5;
  private static final int MIN_BATCH = 3;

  private final ReseededRun reseeded;
  private final Failure failure;
  private final OrderedExecutor workers;
  private final int runsPerSample;
  private final int samples;
  private final TreeMap<Long, CauseSample> points = new TreeMap<>();
  private int runs;

  /**
   * @param failure the failure of the original run
   * @param workers executes runs concurrently and enforces the time limit
   * @param runsPerSample number of reseeded runs at the two times of the result, 1 or more
   * @param samples least number of samples, 2 or more
   */
  public CauseSearch(
      ReseededRun reseeded,
      Failure failure,
      OrderedExecutor workers,
      int runsPerSample,
      int samples) {
    this.reseeded = reseeded;
    this.failure = failure;
    this.workers = workers;
    this.runsPerSample = runsPerSample;
    this.samples = samples;
  }

  /** Runs the search. */
  public Cause find() {
    long end = failure.timeNanos();
    // Reseeding at the failure changes nothing before it.
    points.put(end, new CauseSample(end, runsPerSample, runsPerSample, 0));
    OptionalLong time = next();
    while (time.isPresent() && addBatch(time.getAsLong())) {
      time = next();
    }
    OptionalLong avoidable = lastAvoidable();
    long inevitable =
        points.tailMap(avoidable.orElse(-1), false).values().stream()
            .filter(this::isComplete)
            .findFirst()
            .orElseThrow()
            .timeNanos();
    return new Cause(
        failure, inevitable, avoidable, List.copyOf(points.values()), runs, time.isEmpty());
  }

  /** Returns the time that needs runs most; empty if the search is over. */
  private OptionalLong next() {
    OptionalLong avoidable = lastAvoidable();
    CauseSample first = points.higherEntry(avoidable.orElse(-1)).getValue();
    long resolution = Math.max(MIN_RESOLUTION_NANOS, failure.timeNanos() / RESOLUTION_DIVISOR);
    if (!points.containsKey(0L)) {
      return OptionalLong.of(0);
    } else if (avoidable.isPresent() && first.timeNanos() - avoidable.getAsLong() > resolution) {
      return OptionalLong.of((avoidable.getAsLong() + first.timeNanos()) / 2);
    } else if (!isComplete(first)) {
      return OptionalLong.of(first.timeNanos());
    }
    OptionalLong gap = points.size() < samples ? middleOfWidestGap() : OptionalLong.empty();
    return gap.isPresent()
        ? gap
        : avoidable.stream().filter(time -> !isComplete(points.get(time))).findFirst();
  }

  private OptionalLong middleOfWidestGap() {
    return points.headMap(failure.timeNanos()).keySet().stream()
        .filter(time -> points.higherKey(time) - time > 1)
        .max(Comparator.comparingLong(time -> points.higherKey(time) - time))
        .stream()
        .mapToLong(time -> (time + points.higherKey(time)) / 2)
        .findFirst();
  }

  private boolean isComplete(CauseSample point) {
    return point.runs() == runsPerSample;
  }

  private OptionalLong lastAvoidable() {
    return points.values().stream()
        .filter(point -> !point.inevitable())
        .mapToLong(CauseSample::timeNanos)
        .max();
  }

  /** Adds runs to a sample, each with a salt that it has not had. Returns false if time is up. */
  private boolean addBatch(long timeNanos) {
    CauseSample before = points.getOrDefault(timeNanos, new CauseSample(timeNanos, 0, 0, 0));
    int last =
        Math.min(runsPerSample, before.runs() + Math.max(MIN_BATCH, runsPerSample / BATCHES));
    var tasks = new ArrayList<Callable<Optional<Failure>>>();
    for (int salt = before.runs() + 1; salt <= last; salt++) {
      var reroll = new Reroll(timeNanos, salt);
      tasks.add(() -> reseeded.run(reroll));
    }
    List<Optional<Failure>> ends = workers.until(tasks, _ -> false);
    List<Failure> failures = ends.stream().flatMap(Optional::stream).toList();
    int same =
        (int)
            failures.stream()
                .filter(other -> other.signature().equals(failure.signature()))
                .count();
    runs += ends.size();
    if (!ends.isEmpty()) {
      points.put(
          timeNanos,
          new CauseSample(
              timeNanos,
              before.runs() + ends.size(),
              before.failed() + same,
              before.failedOtherwise() + failures.size() - same));
    }
    return ends.size() == tasks.size();
  }
}
