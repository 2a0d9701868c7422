package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.LessonText;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.Scorecard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which option of a step came true, and counts the learner's right guesses and points. */
final class StepGrader {
  private final WorldStage stage;
  private final LessonStages stages;
  private final Narrator narrator;
  private Scorecard scorecard;
  private final List<LessonProblem> problems;
  private int guesses;
  private int rightGuesses;
  private int points;

  /** Creates a grader that reads the current step's problems from a list, and adds its own. */
  StepGrader(
      WorldStage stage, LessonStages stages, Narrator narrator, List<LessonProblem> problems) {
    this.stage = stage;
    this.stages = stages;
    this.narrator = narrator;
    this.scorecard = new Scorecard(stage.cluster(), List.of());
    this.problems = problems;
  }

  /** Begins to watch the criteria of a step's score. */
  void watch(LessonStep step) {
    scorecard.stop();
    scorecard = new Scorecard(stage.cluster(), step.score());
  }

  /**
   * Ends a step.
   *
   * @param output what its commands have printed
   */
  StepResult grade(LessonStep step, OptionalInt guessed, String output) {
    List<LessonStep.Option> options = step.options();
    List<LessonStep.Option> right =
        options.stream()
            .filter(option -> option.isRight(stages.of(option.beside()).facts(), output))
            .toList();
    var why = new ArrayList<LessonRemark>();
    var replies = new ArrayList<List<LessonRemark>>(Collections.nCopies(options.size(), List.of()));
    OptionalInt index = OptionalInt.empty();
    if (right.size() == 1) {
      LessonStep.Option cameTrue = right.getFirst();
      index = OptionalInt.of(options.indexOf(cameTrue));
      // The verdict is a claim about the swarm too, so the drawing must agree with it.
      narrator.say(cameTrue.line(), LessonText.NONE, cameTrue.condition(), cameTrue.beside());
      for (int i = 0; i < options.size(); i++) {
        if (i != index.getAsInt()) {
          replies.set(i, narrator.say(options.get(i).reply()));
        }
      }
      why.addAll(narrator.say(cameTrue.why()));
      guesses += guessed.isPresent() ? 1 : 0;
      rightGuesses += guessed.equals(index) ? 1 : 0;
    } else if (!options.isEmpty()) {
      problems.add(
          new LessonProblem(
              step.line(),
              (right.isEmpty() ? "no option came true: " : "several options came true: ")
                  + (right.isEmpty() ? options : right)
                      .stream()
                          .filter(LessonStep.Option::hasTest)
                          .map(this::describeTest)
                          .collect(Collectors.joining("; "))));
    }
    why.addAll(narrator.say(step.why()));
    List<Boolean> met = scorecard.standings().stream().map(Scorecard.Standing::met).toList();
    scorecard.stop();
    points += Collections.frequency(met, true);
    return new StepResult(stage.nowNanos(), index, replies, why, met, problems);
  }

  private String describeTest(LessonStep.Option option) {
    return Stream.concat(
            option
                .condition()
                .map(test -> test.explain(stages.of(option.beside()).facts()))
                .stream(),
            option.shows().stream().map(text -> "\"" + text + "\" in the output"))
        .collect(Collectors.joining(" and ", "\"" + option.text() + "\" needs ", ""));
  }

  int guesses() {
    return guesses;
  }

  int rightGuesses() {
    return rightGuesses;
  }

  int points() {
    return points;
  }
}
