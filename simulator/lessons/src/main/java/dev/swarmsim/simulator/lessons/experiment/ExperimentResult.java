package dev.swarmsim.simulator.lessons.experiment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The measured durations of an experiment, for each setting that it compares.
 *
 * @param title what was measured
 * @param counted what {@link Series#meanCount} counts, such as "terms"
 */
public record ExperimentResult(String title, String counted, List<Series> series) {
  /** The time after which a trial is abandoned; its duration is then recorded as this. */
  public static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final String ROW = "%-13s%10s%11s%11s%11s%11s";

  public ExperimentResult {
    series = List.copyOf(series);
  }

  /**
   * The trials of one setting.
   *
   * @param nanos their durations, kept in ascending order
   * @param meanCount the mean of a second quantity per trial
   */
  public record Series(String label, List<Long> nanos, double meanCount) {
    public Series {
      nanos = nanos.stream().sorted().toList();
    }

    /** Returns the duration that this percentage of the trials did not exceed. */
    public long percentileNanos(int percent) {
      return nanos.get(Math.max(0, Math.ceilDiv(nanos.size() * percent, 100) - 1));
    }

    /** Returns the mean duration, which is a lower bound if trials were abandoned. */
    public double meanNanos() {
      return nanos.stream().mapToLong(Long::longValue).average().orElseThrow();
    }

    /** Returns whether the means are more than three standard errors apart. */
    private boolean differsFrom(Series other) {
      return Math.abs(meanNanos() - other.meanNanos())
          > 3 * Math.sqrt(varianceOfMean() + other.varianceOfMean());
    }

    private double varianceOfMean() {
      double mean = meanNanos();
      return nanos.stream().mapToDouble(one -> (one - mean) * (one - mean)).sum()
          / Math.max(1, nanos.size() - 1)
          / nanos.size();
    }

    /** Returns how many trials were abandoned. */
    public long abandoned() {
      return nanos.stream().filter(duration -> duration >= LIMIT_NANOS).count();
    }
  }

  /** Returns a table, and a last line that names the settings with the lowest and highest mean. */
  public List<String> table() {
    var lines = new ArrayList<String>();
    lines.add(ROW.formatted("", "median", "mean", "longest", "over 10 s", counted));
    for (Series one : series) {
      lines.add(
          ROW.formatted(
              one.label(),
              time(one.percentileNanos(50) / 1e6),
              one.abandoned() > 0 ? "-" : time(one.meanNanos() / 1e6),
              time(one.percentileNanos(100) / 1e6),
              one.abandoned(),
              String.format(Locale.ROOT, "%.1f", one.meanCount())));
    }
    List<Series> ranked =
        series.stream().sorted(Comparator.comparingDouble(Series::meanNanos)).toList();
    lines.add(
        "Fastest: %s. Slowest: %s.".formatted(ranked.getFirst().label(), ranked.getLast().label()));
    return lines;
  }

  /**
   * Names the fastest and the slowest setting, each with those that the trials cannot tell from it.
   */
  public String ranking() {
    Comparator<Series> byMean = Comparator.comparingDouble(Series::meanNanos);
    return "Fastest: %s. Slowest: %s."
        .formatted(
            withTies(Collections.min(series, byMean)), withTies(Collections.max(series, byMean)));
  }

  private String withTies(Series extreme) {
    List<String> labels =
        series.stream().filter(other -> !extreme.differsFrom(other)).map(Series::label).toList();
    return String.join(", ", labels) + (labels.size() > 1 ? " (no measurable difference)" : "");
  }

  private static String time(double millis) {
    return millis >= LIMIT_NANOS / 1e6
        ? "> 10 s"
        : String.format(Locale.ROOT, millis < 20 ? "%.2f ms" : "%.0f ms", millis);
  }
}
