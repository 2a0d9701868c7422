package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.OutageComparison;
import dev.swarmsim.simulator.run.RunTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Builds the tables of a replay. */
final class ReplayTables {
  private record Line(long realNanos, List<String> cells, boolean agrees) {}

  private ReplayTables() {}

  /** Returns a table of the real effects beside the simulated ones, in order of time. */
  static Optional<RunTable> effects(SeenWatch.Observed run, boolean hasRemedy) {
    var lines = new ArrayList<Line>();
    for (OutageComparison.Row row : run.comparison().rows()) {
      lines.add(
          line(
              row.real().that().text(),
              row.real().timeNanos(),
              row.simulatedNanos(),
              row.difference(),
              row.agrees()));
    }
    for (SeenEventWatch.Match match : run.events()) {
      lines.add(
          line(
              match.real().text(),
              match.real().timeNanos(),
              match.simulatedNanos(),
              match.difference(),
              match.agrees()));
    }
    lines.sort(Comparator.comparingLong(Line::realNanos));

    var rows = new ArrayList<List<String>>();
    var marked = new TreeSet<Integer>();
    rows.add(
        List.of("effect", "real", hasRemedy ? "without the remedy" : "simulated", "difference"));
    for (Line line : lines) {
      if (!line.agrees()) {
        marked.add(rows.size());
      }
      rows.add(line.cells());
    }
    return lines.isEmpty() ? Optional.empty() : Optional.of(new RunTable(rows, marked));
  }

  private static Line line(
      String text,
      long realNanos,
      Optional<Long> simulatedNanos,
      String difference,
      boolean agrees) {
    return new Line(
        realNanos,
        List.of(
            text,
            Prose.duration(realNanos),
            simulatedNanos.map(Prose::duration).orElse("-"),
            difference),
        agrees);
  }

  static RunTable downtime(SeenWatch.Observed run, String title) {
    List<OutageComparison.Shortage> shortages = run.comparison().shortages();
    var shown =
        new OutageComparison(
            List.of(),
            shortages.isEmpty()
                ? List.of(new OutageComparison.Shortage("all workloads", 0, 0, false))
                : shortages);
    var rows = new ArrayList<>(shown.tables().getLast());
    var heading = new ArrayList<>(rows.getFirst());
    heading.set(0, title);
    rows.set(0, heading);
    rows.add(
        List.of(
            "writes to the cluster",
            "-",
            Prose.duration(run.writes().downNanos()),
            run.writes().lasts() ? "blocked" : "possible"));
    return new RunTable(rows, Set.of());
  }
}
