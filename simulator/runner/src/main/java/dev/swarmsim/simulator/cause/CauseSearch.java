package dev.swarmsim.simulator.cause;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.Reroll;
import dev.swarmsim.simulator.shrink.OrderedExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * Searches for the time at which a failure became inevitable. Bisects to a thousandth of the run's
 * length, then samples the whole run, more densely around that time.
 *
 * <p>The result is statistical: with 20 runs per sample, a failure with a probability of 95% passes
 * as inevitable in about two of five cases. More runs reduce this error.
 */
public final class CauseSearch {
  private static final long MIN_RESOLUTION_NANOS = 1_000_000;
  private static final int RESOLUTION_DIVISOR = 1000;
  private static final int NEAR = 20;
  private static final int MAX_ROUNDS = 3;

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
   * @param runsPerSample number of reseeded runs per sample, 1 or more
   * @param samples number of samples, 2 or more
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
    List<Outcome> fromStart = ends(0, other -> other != Outcome.SAME_FAILURE);
    boolean avoidable = fromStart.stream().anyMatch(other -> other != Outcome.SAME_FAILURE);
    if (!avoidable && fromStart.size() < runsPerSample) {
      points.put(end, new CauseSample(end, runsPerSample, runsPerSample, 0));
      return new Cause(
          failure, end, OptionalLong.empty(), List.copyOf(points.values()), runs, false);
    }
    Span span = bisect(new Span(0, avoidable ? end : 0));
    for (int round = 0; round < MAX_ROUNDS && !workers.timedOut(); round++) {
      sample(span, end);
      OptionalLong later = lastAvoidableAfter(span.inevitable());
      if (later.isEmpty()) {
        break;
      }
      span = bisect(new Span(later.getAsLong(), end));
    }
    span = narrow(span);
    points.putIfAbsent(end, new CauseSample(end, runsPerSample, runsPerSample, 0));
    return new Cause(
        failure,
        span.inevitable(),
        span.inevitable() == 0 ? OptionalLong.empty() : OptionalLong.of(span.lastAvoidable()),
        List.copyOf(points.values()),
        runs,
        !workers.timedOut());
  }

  /**
   * The interval that contains the time searched for.
   *
   * @param lastAvoidable at least one run reseeded here avoids the failure
   * @param inevitable all runs reseeded here fail
   */
  private record Span(long lastAvoidable, long inevitable) {}

  private Span bisect(Span wide) {
    Span span = wide;
    long fine = Math.max(MIN_RESOLUTION_NANOS, failure.timeNanos() / RESOLUTION_DIVISOR);
    while (span.inevitable() - span.lastAvoidable() > fine && !workers.timedOut()) {
      long middle = (span.lastAvoidable() + span.inevitable()) / 2;
      boolean inevitable = isInevitable(middle);
      if (workers.timedOut()) {
        break;
      }
      span =
          inevitable ? new Span(span.lastAvoidable(), middle) : new Span(middle, span.inevitable());
    }
    return span;
  }

  /** Takes samples across the whole run and around the interval. */
  private void sample(Span span, long end) {
    var selected = new TreeSet<Long>();
    int far = span.inevitable() == 0 ? samples : (samples + 1) / 2;
    for (int i = 0; i < far; i++) {
      selected.add(end / Math.max(1, far - 1) * i);
    }
    long begin = Math.max(0, span.lastAvoidable() - end / NEAR);
    long until = Math.min(end, span.inevitable() + end / NEAR);
    int near = samples - far;
    for (int i = 0; i < near; i++) {
      selected.add(begin + (until - begin) / Math.max(1, near - 1) * i);
    }
    selected.add(span.lastAvoidable());
    selected.add(span.inevitable());
    for (long timeNanos : selected) {
      if (timeNanos < end && !points.containsKey(timeNanos)) {
        count(timeNanos);
      }
    }
  }

  /** Narrows the interval using the existing samples. */
  private Span narrow(Span span) {
    long lastAvoidable = span.lastAvoidable();
    long inevitable = span.inevitable();
    for (CauseSample point : points.subMap(lastAvoidable, inevitable).values()) {
      if (point.inevitable()) {
        inevitable = Math.min(inevitable, point.timeNanos());
      } else {
        lastAvoidable = point.timeNanos();
        inevitable = span.inevitable();
      }
    }
    return new Span(lastAvoidable, inevitable);
  }

  private OptionalLong lastAvoidableAfter(long timeNanos) {
    return points.tailMap(timeNanos).values().stream()
        .filter(point -> !point.inevitable())
        .mapToLong(CauseSample::timeNanos)
        .max();
  }

  /**
   * Returns whether every run reseeded at this time fails the same way. Stops at the first that
   * does not.
   */
  private boolean isInevitable(long timeNanos) {
    return ends(timeNanos, end -> end != Outcome.SAME_FAILURE).stream()
        .allMatch(end -> end == Outcome.SAME_FAILURE);
  }

  private void count(long timeNanos) {
    List<Outcome> ends = ends(timeNanos, end -> false);
    if (ends.size() == runsPerSample) {
      points.put(
          timeNanos,
          new CauseSample(
              timeNanos,
              runsPerSample,
              count(ends, Outcome.SAME_FAILURE),
              count(ends, Outcome.OTHER_FAILURE)));
    }
  }

  private static int count(List<Outcome> ends, Outcome selected) {
    return (int) ends.stream().filter(end -> end == selected).count();
  }

  private List<Outcome> ends(long timeNanos, Predicate<Outcome> enough) {
    var tasks = new ArrayList<Callable<Outcome>>();
    for (int salt = 1; salt <= runsPerSample; salt++) {
      var reroll = new Reroll(timeNanos, salt);
      tasks.add(() -> end(reseeded.run(reroll)));
    }
    List<Outcome> ends = workers.until(tasks, enough);
    runs += ends.size();
    return ends;
  }

  private Outcome end(Optional<Failure> other) {
    if (other.isEmpty()) {
      return Outcome.PASSED;
    }
    return other.get().signature().equals(failure.signature())
        ? Outcome.SAME_FAILURE
        : Outcome.OTHER_FAILURE;
  }

  /** Outcome of a reseeded run. */
  private enum Outcome {
    SAME_FAILURE,
    OTHER_FAILURE,
    PASSED
  }
}
