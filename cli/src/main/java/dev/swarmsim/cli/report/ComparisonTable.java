package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.compare.ComparisonRow;
import dev.swarmsim.simulator.compare.KubernetesComparison;
import dev.swarmsim.simulator.compare.Outages;
import dev.swarmsim.simulator.text.VirtualTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats a comparison as two timelines side by side, and the figures of both. */
public final class ComparisonTable {

  private static final int COLUMN = 38;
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
      addFigures(lines, comparison, paint);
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
    if (comparison.hasFigures()) {
      lines.add(KubernetesComparison.BASIS);
    }
    return lines;
  }

  private static void addFigures(List<String> lines, KubernetesComparison comparison, Paint paint) {
    lines.add(paint.faint(FIGURE.formatted("", "SWARM", "KUBERNETES")));
    lines.add(figure("without writes", comparison, side -> time(side.withoutWrites())));
    lines.add(figure("short of replicas", comparison, side -> time(side.shortOfReplicas())));
    lines.add(
        figure(
            "failed requests",
            comparison,
            side ->
                side.failedRequests()
                    .map(
                        failed ->
                            text(failed, Long.toString(failed.amount())) + ", of one a second")
                    .orElse("no published port is served")));
  }

  /** Wraps the text, so that it stays in its column. */
  private static void addRow(List<String> lines, ComparisonRow row, String time, String after) {
    String text = row.text() + (row.count() > 1 ? " (%s times so far)".formatted(row.count()) : "");
    boolean swarm = row.side() == ComparisonRow.Side.SWARM;
    Matcher part = Pattern.compile("\\S.{0,%s}(?= |$)|\\S+".formatted(COLUMN - 1)).matcher(text);
    for (boolean first = true; part.find(); first = false) {
      lines.add(
          line(
              first ? time : "",
              first ? after : "",
              swarm ? part.group() : "",
              swarm ? "" : part.group()));
    }
  }

  private static String line(String time, String after, String swarm, String kubernetes) {
    return LINE.formatted(time, after, swarm, kubernetes).stripTrailing();
  }

  private static String figure(
      String name, KubernetesComparison comparison, Function<Outages, String> text) {
    return FIGURE.formatted(
        name, text.apply(comparison.swarm()), text.apply(comparison.kubernetes()));
  }

  private static String time(Outages.Figure figure) {
    return text(figure, seconds(figure.amount()));
  }

  private static String text(Outages.Figure figure, String amount) {
    return figure.open() ? amount + " and counting" : amount;
  }

  private static String seconds(long nanos) {
    return Math.round(nanos / 1e9) + " s";
  }

  private static String clock(KubernetesComparison comparison, long nanos) {
    return VirtualTimes.clock(nanos - comparison.beganNanos());
  }
}
