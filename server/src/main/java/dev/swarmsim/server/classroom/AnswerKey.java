package dev.swarmsim.server.classroom;

import dev.swarmsim.server.lesson.LessonMoves;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.OptionalInt;

/** Finds the answer to a revealed question before any student's swarm has reached its result. */
final class AnswerKey {
  private AnswerKey() {}

  /**
   * Plays the lesson's own solutions on a swarm like the students'.
   *
   * @return the option that came true; empty if that depends on an earlier choice
   */
  static OptionalInt of(Question question, Lesson lesson, SessionHeader header) {
    if (lesson.steps().stream()
        .limit(question.step() - 1L)
        .anyMatch(step -> !step.choices().isEmpty())) {
      return OptionalInt.empty();
    }
    WorldStage stage =
        WorldStage.open(
            lesson.scenario(), RunOptions.DEFAULT.withSeed(header.seed()), header.beginsNanos());
    LessonPlay play =
        LessonPlay.alone(lesson, stage, lesson.scenario().seed(), LessonMoves.EXPERIMENTS);
    while (play.stepNumber() < question.step() || play.result().isEmpty()) {
      switch (play.phase()) {
        case CHOOSE -> play.choose(question.chosen());
        case GUESS -> play.guess(OptionalInt.empty());
        case TASK -> play.solve();
        case RESULT -> play.next();
        default -> play.settle();
      }
    }
    return play.result().orElseThrow().right();
  }
}
