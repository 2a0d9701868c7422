package dev.swarmsim.server.classroom;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonRemark;
import java.util.Comparator;
import java.util.List;

/**
 * A lesson's question as a seat asked it. A step with choices has one for each choice.
 *
 * @param round the number of the teacher's start that set the lesson; 0 if a student picked it
 * @param lesson the lesson's name
 * @param step the step's number, from 1
 * @param chosen the index of the choice; -1 if the step has none
 * @param choice the text of that choice
 */
record Question(
    int round,
    String lesson,
    int step,
    int chosen,
    String choice,
    String title,
    String say,
    String ask,
    List<String> options) {
  /** The teacher's lessons as they were started, then the students' own picks. */
  static final Comparator<Question> ORDER =
      Comparator.comparingInt(
              (Question question) -> question.round() == 0 ? Integer.MAX_VALUE : question.round())
          .thenComparing(Question::lesson)
          .thenComparingInt(Question::step)
          .thenComparingInt(Question::chosen);

  Question {
    options = List.copyOf(options);
  }

  /** Returns the question of the current step. */
  static Question of(LessonPlay play, int round) {
    LessonStep step = play.step();
    int chosen = play.chosen().orElse(-1);
    return new Question(
        round,
        play.lesson().name(),
        play.stepNumber(),
        chosen,
        chosen < 0 ? "" : step.choices().get(chosen).text(),
        step.title(),
        LessonRemark.joined(play.texts().say()),
        play.texts().ask(),
        step.options().stream().map(LessonStep.Option::text).toList());
  }

  static Question of(ClassStore.Value value) {
    return new Question(
        value.integer("round"),
        value.text("lesson"),
        value.integer("step"),
        value.integer("chosen"),
        value.text("choice"),
        value.text("title"),
        value.text("say"),
        value.text("ask"),
        value.list("options").stream().map(String::valueOf).toList());
  }

  /** Identifies the step, whatever was chosen in it. */
  String stepKey() {
    return round + " " + lesson + " " + step;
  }

  String key() {
    return stepKey() + " " + chosen;
  }

  JsonObject json() {
    return new JsonObject()
        .put("round", round)
        .put("lesson", lesson)
        .put("step", step)
        .put("chosen", chosen)
        .put("choice", choice)
        .put("title", title)
        .put("say", say)
        .put("ask", ask)
        .put("options", options);
  }
}
