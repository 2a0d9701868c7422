package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.simulator.base.stored.Build;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the runs of a campaign by the build that made them, and stored lines that are damaged. */
final class StoredRuns {
  /** Maximum number of damaged lines listed for one file. */
  private static final int MAX_NAMED = 10;

  private final Map<Build, Long> builds = new LinkedHashMap<>();
  private final Map<Path, List<Long>> damaged = new TreeMap<>();

  /** Adds runs of one build; the JDK makes no difference. */
  void add(Build build, long runs) {
    if (runs > 0) {
      builds.merge(new Build(build.version(), build.commit(), ""), runs, Long::sum);
    }
  }

  /** Adds a line that cannot be read. */
  void addDamaged(Path file, long line) {
    damaged.computeIfAbsent(file, _ -> new ArrayList<>()).add(line);
  }

  /** Returns the number of runs of each build, in insertion order. */
  Map<Build, Long> builds() {
    return Collections.unmodifiableMap(builds);
  }

  /** Returns the number of damaged lines. */
  long damagedLines() {
    return damaged.values().stream().mapToLong(List::size).sum();
  }

  /** Returns one message for each file with damaged lines. */
  List<String> problems() {
    return damaged.entrySet().stream()
        .map(file ->
            file.getKey()
                + ": "
                + lines(file.getValue())
                + "; repeat the missing runs with fuzz --resume, then delete the damaged lines")
        .toList();
  }

  private static String lines(List<Long> numbers) {
    String named =
        numbers.stream().limit(MAX_NAMED).map(Object::toString).collect(Collectors.joining(", "));
    int more = numbers.size() - MAX_NAMED;
    return numbers.size() == 1
        ? "line " + named + " is damaged, and its run does not count"
        : "lines %s%s are damaged, and their runs do not count"
            .formatted(named, more > 0 ? " and " + more + " more" : "");
  }
}
