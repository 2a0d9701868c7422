package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.kubernetes.ComparisonRow;
import dev.swarmsim.simulator.kubernetes.KubernetesComparison;
import dev.swarmsim.simulator.text.VirtualTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Formats a comparison with Kubernetes as a table in chronological order. */
public final class ComparisonTable {
  private static final String LINE = "%11s  %8s  %-10s  %s";
  private static final double NANOS_PER_SECOND = 1e9;

  private ComparisonTable() {}

  /** Returns the lines of the table. AFTER is the time since the latest fault or change. */
  public static List<String> lines(KubernetesComparison comparison, Paint paint) {
    var lines = new ArrayList<String>();
    lines.add(paint.faint(LINE.formatted("TIME", "AFTER", "IN", "WHAT HAPPENS")));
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
                LINE.formatted(
                    clock(comparison, comparison.endNanos()),
                    "",
                    "",
                    "the run ends; if nothing else happens:")));
      }
      String time = clock(comparison, row.timeNanos());
      if (row.side() == ComparisonRow.Side.BOTH) {
        cause = OptionalLong.of(row.timeNanos());
        lines.add(paint.strong(LINE.formatted(time, "", "both", row.text())));
      } else {
        String after =
            cause.isEmpty()
                ? ""
                : "+" + Math.round((row.timeNanos() - cause.getAsLong()) / NANOS_PER_SECOND) + " s";
        String text = row.text() + (row.count() > 1 ? " (" + row.count() + " times)" : "");
        lines.add(
            LINE.formatted(
                time,
                after,
                row.side() == ComparisonRow.Side.SWARM ? "Swarm" : "Kubernetes",
                text));
      }
    }
    lines.add("");
    if (comparison.spans().isEmpty()) {
      lines.add("No fault or change in this run has a rule for Kubernetes.");
    }
    lines.add(KubernetesComparison.BASIS);
    return lines;
  }

  private static String clock(KubernetesComparison comparison, long nanos) {
    return VirtualTimes.clock(nanos - comparison.beganNanos());
  }
}
