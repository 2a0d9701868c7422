package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.report.compare.ComparisonRow;
import dev.swarmsim.simulator.report.compare.ComparisonSummary;
import dev.swarmsim.simulator.report.compare.KubernetesComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Formats a comparison as two timelines side by side, and the figures of both. */
public final class ComparisonTable {

  private static final int COLUMN = 38;
  private static final int BAR = 16;
  private static final int WIDTH = 98;
  private static final String LINE = "%10s %7s  %-" + COLUMN + "s  %s";
  private static final String FIGURE = "%-18s  %-" + COLUMN + "s  %s";

  private ComparisonTable() {}

  /** Returns the lines of the table. AFTER is the time since the latest fault or change. */
  public static List<String> lines(KubernetesComparison comparison, Paint paint) {
    var lines = new ArrayList<String>();
    lines.add(paint.faint(LINE.formatted("TIME", "AFTER", "SWARM", "KUBERNETES")));
    if (comparison.omittedRows() > 0) {
      lines.add(comparison.omittedRows() + " earlier rows are omitted; use --at to see them");
    }
    OptionalLong cause = OptionalLong.empty();
    boolean ended = false;
    for (ComparisonRow row : comparison.rows()) {
      if (!ended && row.timeNanos() > comparison.endNanos()) {
        ended = true;
        lines.add(
            paint.faint(
                line(
                    clock(comparison, comparison.endNanos()),
                    "",
                    "the run ends",
                    "it continues without further input")));
      }
      String time = clock(comparison, row.timeNanos());
      if (row.side() == ComparisonRow.Side.BOTH) {
        cause = OptionalLong.of(row.timeNanos());
        lines.add(paint.strong(line(time, "both:", row.text(), "")));
      } else {
        addRow(
            lines,
            row,
            time,
            cause.isEmpty() ? "" : "+" + seconds(row.timeNanos() - cause.getAsLong()));
      }
    }
    lines.add("");
    if (comparison.hasFigures()) {
      addFigures(lines, comparison.summary().orElseThrow(), paint);
    } else {
      lines.add(
          paint.warning("No figures to compare, because the two sides had different faults:"));
      comparison.missed().forEach(fault -> lines.add("  " + fault));
    }
    lines.add("");
    if (comparison.hasFigures()
        && comparison.rows().stream().noneMatch(row -> row.side() == ComparisonRow.Side.BOTH)) {
      lines.add("No fault or change happened in this run.");
    }
    comparison
        .untranslated()
        .forEach(note -> lines.add(paint.warning("Differs on Kubernetes: ") + note));
    lines.add(
        comparison.hasFigures()
            ? KubernetesComparison.BASIS
            : KubernetesComparison.CONTROL_PLANE_NOTE);
    return lines;
  }

  private static void addFigures(List<String> lines, ComparisonSummary summary, Paint paint) {
    lines.add(paint.faint(FIGURE.formatted("", "SWARM", "KUBERNETES")));
    for (ComparisonSummary.Measure measure : ComparisonSummary.Measure.values()) {
      List<ComparisonSummary.Bar> bars = summary.bars(measure);
      lines.add(FIGURE.formatted(measure.label(), bar(bars.getFirst()), bar(bars.getLast())));
    }
    lines.add("");
    wrapped(summary.sentence(), WIDTH).forEach(line -> lines.add(paint.strong(line)));
  }

  private static String bar(ComparisonSummary.Bar bar) {
    int length = (int) Math.ceil(bar.share() * BAR);
    return ("█".repeat(length) + " " + bar.text() + (bar.open() ? " and counting" : "")).strip();
  }

  /** Breaks a text between words, but not between a number and its unit. */
  private static List<String> wrapped(String text, int width) {
    return Pattern.compile("\\S.{0,%s}(?= (?!(s|min|h)\\b)|$)|\\S+".formatted(width - 1))
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .toList();
  }

  /** Wraps the text, so that it stays in its column. */
  private static void addRow(List<String> lines, ComparisonRow row, String time, String after) {
    boolean swarm = row.side() == ComparisonRow.Side.SWARM;
    boolean first = true;
    for (String part : wrapped(row.counted(), COLUMN)) {
      lines.add(line(first ? time : "", first ? after : "", swarm ? part : "", swarm ? "" : part));
      first = false;
    }
  }

  private static String line(String time, String after, String swarm, String kubernetes) {
    return LINE.formatted(time, after, swarm, kubernetes).stripTrailing();
  }

  private static String seconds(long nanos) {
    return Math.round(nanos / 1e9) + " s";
  }

  private static String clock(KubernetesComparison comparison, long nanos) {
    return VirtualTimes.clock(nanos - comparison.beganNanos());
  }
}
