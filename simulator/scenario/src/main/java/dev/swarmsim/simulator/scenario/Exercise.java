package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The section {@code exercise:}, with which a student takes over after the steps of a scenario.
 *
 * @param startNanos when the student takes over
 * @param staysNanos how long all goals must be met together
 * @param cause the explanation that is shown once the exercise is solved. If there is one, the
 *     scenario's steps are hidden until then
 * @param faults the names of the faults that the student may type
 * @param gone the machines that no fault may name
 * @param solution lines that are typed one after another, whatever their times
 */
public record Exercise(
    String title,
    long startNanos,
    List<Goal> goals,
    long staysNanos,
    List<String> hints,
    String cause,
    List<String> faults,
    List<String> gone,
    List<Line> solution,
    Optional<Answer> answer) {
  public static final int MAX_LINES = 2_000;

  /** The limit for all lines of an answer together. A scenario in a link has at most 1 MiB. */
  public static final int MAX_CHARACTERS = 1 << 19;

  /** The latest time in an answer. Links have the same limit. */
  public static final long MAX_NANOS = TimeUnit.HOURS.toNanos(24);

  /**
   * How long the cluster may take to reach the goals after the last line. That is longer than
   * Kubernetes waits for a lost node, and then for a back-off.
   */
  public static final long WAIT_NANOS = TimeUnit.MINUTES.toNanos(12);

  /** The virtual time that a solution may take. */
  private static final long SOLUTION_NANOS = TimeUnit.HOURS.toNanos(2);

  /** A text that is typed into the terminal of a machine. */
  public record Line(long atNanos, String machine, String text) {}

  /**
   * What a student has done.
   *
   * @param by the student's name; may be empty
   * @param hints how many hints the student's page has shown
   * @param untilNanos when it was handed in
   */
  public record Answer(String by, int hints, long untilNanos, List<Line> lines) {
    public Answer {
      lines = List.copyOf(lines);
    }
  }

  public Exercise {
    goals = List.copyOf(goals);
    hints = List.copyOf(hints);
    faults = List.copyOf(faults);
    gone = List.copyOf(gone);
    solution = List.copyOf(solution);
  }

  /** Returns the exercise as a student gets it. */
  public Exercise unsolved() {
    return with(List.of(), Optional.empty());
  }

  public Exercise solvedBy(List<Line> lines) {
    return with(lines, Optional.empty());
  }

  public Exercise answeredBy(Answer given) {
    return with(List.of(), Optional.of(given));
  }

  private Exercise with(List<Line> lines, Optional<Answer> given) {
    return new Exercise(
        title, startNanos, goals, staysNanos, hints, cause, faults, gone, lines, given);
  }

  /** Returns the time by which a run has judged it. */
  public long lastNanos() {
    return answer.map(Answer::untilNanos).orElse(startNanos + SOLUTION_NANOS)
        + WAIT_NANOS
        + staysNanos;
  }
}
