package dev.swarmsim.raftbench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Results that are not printed yet, and their tables in Markdown: the median, and the range. */
final class Tables {
  /** A round counts only if every member applied this share of its commands meanwhile. */
  private static final double MIN_APPLIED_SHARE = 0.9;

  /** With more load from elsewhere, a table has no ratios. */
  private static final double MAX_OTHER_CORES = 0.25;

  /** The rounds of a subject, and the warm-ups of their groups. */
  private record Row(List<GroupTrial.Measurement> rounds, List<WarmUp> warmUps) {}

  /** By table and subject. */
  private final Map<String, Map<String, Row>> loads = new LinkedHashMap<>();

  private final Map<String, List<Double>> failovers = new LinkedHashMap<>();

  void add(String title, String subject, WarmUp warmUp, List<GroupTrial.Measurement> rounds) {
    Row row =
        loads
            .computeIfAbsent(title, _ -> new LinkedHashMap<>())
            .computeIfAbsent(subject, _ -> new Row(new ArrayList<>(), new ArrayList<>()));
    row.rounds().addAll(rounds);
    row.warmUps().add(warmUp);
  }

  void addFailover(String subject, double millis) {
    failovers.computeIfAbsent(subject, _ -> new ArrayList<>()).add(millis);
  }

  /** Prints the tables of the loads, and forgets them. */
  void flushLoads() {
    loads.forEach(Tables::print);
    loads.clear();
  }

  /** Prints the table of the killed leaders, and forgets it. */
  void flushFailovers() {
    if (!failovers.isEmpty()) {
      System.out.printf(
          "%n| after kill -9 of the leader | ms without writes | trials |%n| --- | --- | --- |%n");
      failovers.forEach((subject, all) ->
          System.out.printf(
              "| %s | %s | %d |%n", subject, spread(all, millis -> millis), all.size()));
    }
    failovers.clear();
  }

  private static void print(String title, Map<String, Row> rows) {
    String first = rows.keySet().iterator().next();
    List<GroupTrial.Measurement> reference = counted(rows.get(first).rounds());
    boolean quiet =
        rows.values().stream()
            .allMatch(
                row -> median(row.rounds(), GroupTrial.Measurement::otherCores) <= MAX_OTHER_CORES);
    ToDoubleFunction<GroupTrial.Measurement> perSecond = round -> round.load().perSecond();
    System.out.printf(
        "%n| %s | each second | ratio to %s | p50 µs | p99 µs | CPU µs each | rounds that count |"
            + " other load, cores | warm-up, s |%n|%s%n",
        title, first, " --- |".repeat(9));
    rows.forEach((subject, row) -> {
      List<GroupTrial.Measurement> all = row.rounds();
      List<GroupTrial.Measurement> rounds = counted(all);
      boolean compared = quiet && !rounds.isEmpty() && !reference.isEmpty();
      System.out.printf(
          Locale.ROOT,
          "| %s | %s | %s | %s | %s | %s | %d of %d | %.2f | %.0f%s |%n",
          subject,
          spread(rounds, perSecond),
          compared
              ? String.format(
                  Locale.ROOT, "%.2f", median(rounds, perSecond) / median(reference, perSecond))
              : "",
          spread(rounds, round -> round.load().p50Micros()),
          spread(rounds, round -> round.load().p99Micros()),
          rounds.isEmpty()
              ? ""
              : String.format(
                  Locale.ROOT, "%.1f", median(rounds, GroupTrial.Measurement::cpuMicros)),
          rounds.size(),
          all.size(),
          median(all, GroupTrial.Measurement::otherCores),
          median(row.warmUps(), WarmUp::seconds),
          row.warmUps().stream().allMatch(WarmUp::complete) ? "" : ", cut short");
    });
    if (!quiet) {
      System.out.printf(
          "%nOther processes took more than %s cores, so this table has no ratios.%n",
          MAX_OTHER_CORES);
    }
  }

  private static List<GroupTrial.Measurement> counted(List<GroupTrial.Measurement> rounds) {
    return rounds.stream().filter(round -> round.appliedShare() >= MIN_APPLIED_SHARE).toList();
  }

  private static <T> String spread(List<T> rounds, ToDoubleFunction<T> figure) {
    var all = rounds.stream().mapToDouble(figure).summaryStatistics();
    return rounds.isEmpty()
        ? ""
        : String.format(
            Locale.ROOT,
            "%,.0f (%,.0f to %,.0f)",
            median(rounds, figure),
            all.getMin(),
            all.getMax());
  }

  private static <T> double median(List<T> rounds, ToDoubleFunction<T> figure) {
    double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }
}
