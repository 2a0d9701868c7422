package dev.swarmsim.server.sweep;

import dev.swarmsim.simulator.cluster.diagram.DiagramRows;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of one run.
 *
 * @param rests the ends of the phases that went well
 * @param deviations empty if it passed
 * @param fired whether the fault had its effect
 * @param doubt why the deviations say nothing about the program
 * @param slow whether the program paused for longer than the patience before it changed something
 * @param ended whether the program ended with success
 * @param directory has its journal and its output
 */
record RunOutcome(
    List<Rest> rests,
    List<Deviation> deviations,
    boolean fired,
    Optional<String> doubt,
    boolean slow,
    boolean ended,
    List<String> lastOutput,
    Path directory) {
  private static final int MAX_DETAILS = 12;

  boolean failed() {
    return !deviations.isEmpty();
  }

  static List<String> details(List<Deviation> deviations) {
    List<String> all =
        deviations.stream()
            .sorted(Comparator.comparing(Deviation::kind))
            .map(Deviation::detail)
            .filter(line -> !line.isEmpty())
            .map(RunOutcome::shortened)
            .toList();
    return all.size() <= MAX_DETAILS
        ? all
        : Stream.concat(
                all.stream().limit(MAX_DETAILS),
                Stream.of("and " + (all.size() - MAX_DETAILS) + " more"))
            .toList();
  }

  /**
   * Returns the last lines of an output, without colours. Those of stack traces would push out the
   * errors.
   */
  static List<String> lastLines(String output) {
    return output
        .replaceAll("\\e\\[[0-9;]*m", "")
        .lines()
        .filter(line -> !line.isBlank() && !line.matches("\\s+at .*"))
        .toList()
        .reversed()
        .stream()
        .limit(MAX_DETAILS)
        .map(RunOutcome::shortened)
        .toList()
        .reversed();
  }

  private static String shortened(String line) {
    return DiagramRows.shortened(line.replace('\n', ' '), 300);
  }
}
