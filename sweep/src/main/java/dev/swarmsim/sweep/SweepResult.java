package dev.swarmsim.sweep;

import dev.swarmsim.simulator.base.text.Prose;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The result of a sweep.
 *
 * @param subject a sentence about the program and its requests
 * @param planned the number of trials that were selected
 * @param passed the names of the trials that passed
 * @param notes what was not tried or not compared
 */
public record SweepResult(
    String subject,
    int planned,
    List<String> passed,
    List<Finding> failures,
    List<Finding> undecided,
    List<String> notes) {
  private static final int MAX_LISTED_TRIALS = 5;

  /**
   * Trials that failed for one cause, or are undecided for one reason. The details are those of the
   * first.
   *
   * @param trials empty if it is about the runs without faults
   * @param output the last lines that the program has printed
   * @param journal the directory with the journal and more of the output
   */
  public record Finding(
      String sentence,
      List<String> trials,
      List<String> differences,
      List<String> output,
      Optional<Path> journal) {
    /**
     * Returns the lines below its sentence; {@code repeat} says how to run a trial of a given name.
     */
    public List<String> details(UnaryOperator<String> repeat) {
      var lines = new ArrayList<String>();
      add(lines, "difference", differences);
      add(lines, "output", output);
      add(lines, "journal", journal.map(Path::toString).stream().toList());
      add(lines, "repeat", trials.stream().limit(1).map(repeat).toList());
      add(lines, "also in", trials.stream().skip(1).limit(MAX_LISTED_TRIALS).toList());
      if (trials.size() > MAX_LISTED_TRIALS + 1) {
        add(lines, "", List.of("and " + (trials.size() - MAX_LISTED_TRIALS - 1) + " more"));
      }
      return lines;
    }

    private static void add(List<String> lines, String label, List<String> values) {
      for (int i = 0; i < values.size(); i++) {
        lines.add("  %-10s  %s".formatted(i == 0 ? label : "", values.get(i)));
      }
    }
  }

  public static int trialsIn(List<Finding> findings) {
    return findings.stream().mapToInt(finding -> finding.trials.size()).sum();
  }

  /** Returns the number of trials that were left when the sweep was stopped. */
  public int notRun() {
    return planned - passed.size() - trialsIn(failures) - trialsIn(undecided);
  }

  /** Returns whether every selected trial has run and passed. */
  public boolean holds() {
    return undecided.isEmpty() && passed.size() == planned;
  }

  /** Returns the report for people. */
  public List<String> text(UnaryOperator<String> repeat) {
    var lines = new ArrayList<>(List.of(subject));

    for (Finding finding : Stream.concat(failures.stream(), undecided.stream()).toList()) {
      lines.add("");
      lines.add((failures.contains(finding) ? "FAILED: " : "UNDECIDED: ") + finding.sentence);
      lines.addAll(finding.details(repeat));
    }
    lines.add("");
    lines.addAll(notes);
    lines.add(
        "%s: %d passed, %d failed%s, %d undecided%s"
            .formatted(
                Prose.count(planned, "trial"),
                passed.size(),
                trialsIn(failures),
                failures.isEmpty() ? "" : " with " + Prose.count(failures.size(), "cause"),
                trialsIn(undecided),
                notRun() == 0 ? "" : ", " + notRun() + " not run"));
    return lines;
  }
}
