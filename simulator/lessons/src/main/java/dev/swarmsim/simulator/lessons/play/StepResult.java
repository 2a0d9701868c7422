package dev.swarmsim.simulator.lessons.play;

import java.util.List;
import java.util.OptionalInt;

/**
 * The result of a step.
 *
 * @param right the index of the option that came true, if exactly one did
 * @param replies for each option, the reply to that guess; none if it is right
 * @param met for each criterion of the step's score, whether the run has met it
 * @param problems how the swarm differed from what the explanation assumes
 */
public record StepResult(
    long atNanos,
    OptionalInt right,
    List<List<LessonRemark>> replies,
    List<LessonRemark> why,
    List<Boolean> met,
    List<LessonProblem> problems) {
  public StepResult {
    replies = List.copyOf(replies);
    why = List.copyOf(why);
    met = List.copyOf(met);
    problems = List.copyOf(problems);
  }
}
