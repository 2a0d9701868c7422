package dev.swarmsim.simulator.lesson.page;

import dev.swarmsim.simulator.lesson.Lesson;
import dev.swarmsim.simulator.lesson.LessonAction;
import dev.swarmsim.simulator.lesson.LessonStep;
import dev.swarmsim.simulator.lesson.experiment.ExperimentResult;
import dev.swarmsim.simulator.lesson.play.Evidence;
import dev.swarmsim.simulator.lesson.play.LessonPlay;
import dev.swarmsim.simulator.lesson.play.LessonProblem;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The state of a lesson as JSON. It reveals a step's solution only once the step has a result. */
public final class LessonJson {
  private LessonJson() {}

  /** Returns the current state. Absent indexes are -1, and times are in microseconds. */
  public static JsonObject of(LessonPlay play) {
    Lesson lesson = play.lesson();
    LessonStep step = play.step();
    var json =
        new JsonObject()
            .put("lesson", lesson.title())
            .put("steps", lesson.steps().size())
            .put("number", play.stepNumber())
            .put("phase", play.phase().name().toLowerCase(Locale.ROOT))
            .put("title", step.title())
            .put("say", play.texts().say())
            .put("choices", step.choices().stream().map(LessonStep.Choice::text).toList())
            .put("chosen", play.chosen().orElse(-1))
            .put("ask", play.texts().ask())
            .put("options", step.options().stream().map(LessonStep.Option::text).toList())
            .put("guessed", play.guessed().orElse(-1))
            .put("entries", step.then().contains(LessonAction.Show.MESSAGES))
            .put("activity", play.activity())
            .put("evidence", play.evidence().stream().map(LessonJson::evidence).toList())
            .put("guesses", play.guesses())
            .put("rightGuesses", play.rightGuesses())
            .put("remember", play.phase() == LessonPlay.Phase.END ? lesson.remember() : List.of());
    step.task().ifPresent(task -> json.put("task", task(task, play.texts().task())));
    play.result()
        .ifPresent(
            result ->
                json.put("right", result.right().orElse(-1))
                    .put("why", result.why())
                    .put(
                        "problems",
                        result.problems().stream().map(LessonProblem::message).toList()));
    return json;
  }

  private static Object task(LessonStep.Task task, String text) {
    var nodes = new TreeSet<String>();
    for (LessonAction action : task.solution()) {
      if (action instanceof LessonAction.Run(Step step) && step.action() instanceof Fault fault) {
        ActionTargets.of(fault).stream().flatMap(LessonJson::namedNodes).forEach(nodes::add);
      }
    }
    return new JsonObject()
        .put("text", text)
        .put("commands", task.commands())
        .put("goal", task.goal().map(Condition::text).orElse(""))
        .put("nodes", List.copyOf(nodes))
        .build();
  }

  private static Stream<String> namedNodes(Target target) {
    if (target instanceof Target.Several several) {
      return several.targets().stream().flatMap(LessonJson::namedNodes);
    }
    return target instanceof Target.Node(String name) ? Stream.of(name) : Stream.empty();
  }

  private static Object evidence(Evidence evidence) {
    JsonObject json =
        switch (evidence) {
          case Evidence.Command command ->
              new JsonObject()
                  .put("kind", "command")
                  .put(
                      "title",
                      (command.node().isEmpty() ? "" : command.node() + " $ ") + command.command())
                  .put("failed", command.failed());
          case Evidence.Listing listing ->
              new JsonObject().put("kind", "listing").put("title", listing.title());
          case Evidence.Picture picture -> new JsonObject().put("kind", "picture");
          case Evidence.Chart(var result) ->
              new JsonObject()
                  .put("kind", "chart")
                  .put("title", result.title())
                  .put("limit", ExperimentResult.LIMIT_NANOS / 1000)
                  .put("series", result.series().stream().map(LessonJson::series).toList());
        };
    return json.put("lines", evidence.lines()).build();
  }

  private static Object series(ExperimentResult.Series series) {
    return new JsonObject()
        .put("label", series.label())
        .put(
            "percentiles",
            IntStream.rangeClosed(0, 100)
                .mapToObj(percent -> series.percentileNanos(percent) / 1000)
                .toList())
        .build();
  }
}
