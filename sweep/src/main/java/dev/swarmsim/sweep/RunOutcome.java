package dev.swarmsim.sweep;

import dev.swarmsim.simulator.run.diagram.DiagramRows;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
 * @param exited whether a controller ended by itself for a good reason, and was restarted
 * @param obstacles clauses about what has hindered the program, such as a missing permission
 * @param directory has its journal and its output
 */
record RunOutcome(
    List<Rest> rests,
    List<Deviation> deviations,
    boolean fired,
    Optional<String> doubt,
    boolean slow,
    boolean ended,
    boolean exited,
    List<String> obstacles,
    List<String> lastOutput,
    Path directory) {
  private static final int MAX_DETAILS = 12;

  boolean failed() {
    return !deviations.isEmpty();
  }

  boolean has(Predicate<Deviation.Kind> kind) {
    return deviations.stream().map(Deviation::kind).anyMatch(kind);
  }

  /** Returns the lines about its deviations, and about the obstacles that may explain them. */
  List<String> explanation() {
    var lines = new ArrayList<>(details(deviations));
    lines.addAll(obstacles);
    return lines;
  }

  static List<String> details(List<Deviation> deviations) {
    List<String> all =
        Deviation.withoutImplied(deviations).stream()
            .sorted(Comparator.comparing(Deviation::kind))
            .map(one ->
                one.kind().isHistory()
                    ? "[" + one.kind().word() + "] " + one.detail()
                    : one.detail())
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

  static List<String> lastLines(ProgramOutput output) {
    return output.lastLines(MAX_DETAILS).stream().map(RunOutcome::shortened).toList();
  }

  private static String shortened(String line) {
    return DiagramRows.shortened(line.replace('\n', ' '), 300);
  }
}
