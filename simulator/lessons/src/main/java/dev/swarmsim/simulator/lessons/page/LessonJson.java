package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.Pointer;
import dev.swarmsim.simulator.lessons.experiment.CommitTimeExperiment;
import dev.swarmsim.simulator.lessons.experiment.ElectionTimeoutExperiment;
import dev.swarmsim.simulator.lessons.experiment.Experiment;
import dev.swarmsim.simulator.lessons.experiment.ExperimentResult;
import dev.swarmsim.simulator.lessons.play.Evidence;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonProblem;
import dev.swarmsim.simulator.lessons.play.LessonRemark;
import dev.swarmsim.simulator.lessons.play.Mistake;
import dev.swarmsim.simulator.lessons.play.StepResult;
import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The state of a lesson as JSON, which {@code lesson/state.js} describes. It reveals a step's
 * solution only once the step has a result.
 */
public final class LessonJson {
  private final LessonPlay play;

  private LessonJson(LessonPlay play) {
    this.play = play;
  }

  /** Returns the current state. Absent indexes are -1, and times are in microseconds. */
  public static JsonObject of(LessonPlay play) {
    return new LessonJson(play).state();
  }

  private JsonObject state() {
    Lesson lesson = play.lesson();
    LessonStep step = play.step();
    var json =
        new JsonObject()
            .put("name", lesson.name())
            .put("lesson", lesson.title())
            .put("steps", lesson.steps().size())
            .put("number", play.stepNumber())
            .put("phase", play.phase().name().toLowerCase(Locale.ROOT))
            .put("title", step.title())
            .put("say", LessonRemark.joined(play.texts().say()))
            .put("beats", remarks(play.texts().say()))
            .put("files", play.files().stream().map(file -> evidence(file).build()).toList())
            .put("choices", step.choices().stream().map(LessonStep.Choice::text).toList())
            .put("chosen", play.chosen().orElse(-1))
            .put("ask", play.texts().ask())
            .put("options", step.options().stream().map(LessonStep.Option::text).toList())
            .put("guessed", play.guessed().orElse(-1))
            .put("entries", step.then().contains(LessonAction.Show.MESSAGES))
            .put("activity", play.activity())
            .put("acted", micros(play.actedNanos()))
            .put("stops", remarks(play.stops()))
            .put(
                "evidence",
                play.evidence().stream()
                    .map(timed ->
                        evidence(timed.evidence()).put("at", micros(timed.atNanos())).build())
                    .toList())
            .put("guesses", play.guesses())
            .put("rightGuesses", play.rightGuesses())
            .put("points", play.points())
            .put("maxPoints", lesson.steps().stream().mapToInt(one -> one.score().size()).sum())
            .put("remember", play.phase() == LessonPlay.Phase.END ? lesson.remember() : List.of());
    withLayers(json, step.layers());
    step.task().ifPresent(task -> json.put("task", task(task)));
    play.mistake().ifPresent(mistake -> json.put("mistake", mistake(mistake)));
    play.result().ifPresent(result -> addResult(json, result));
    return json;
  }

  private void addResult(JsonObject json, StepResult result) {
    List<Criterion> criteria = play.step().score();
    json.put("right", result.right().orElse(-1))
        .put("decided", micros(result.atNanos()))
        .put("replies", result.replies().stream().map(this::remarks).toList())
        .put("why", LessonRemark.joined(result.why()))
        .put("explanation", remarks(result.why()))
        .put(
            "score",
            IntStream.range(0, criteria.size())
                .mapToObj(i ->
                    new JsonObject()
                        .put("text", criteria.get(i).text())
                        .put("met", result.met().get(i))
                        .build())
                .toList())
        .put("problems", result.problems().stream().map(LessonProblem::message).toList());
  }

  private List<Map<String, Object>> remarks(List<LessonRemark> remarks) {
    return remarks.stream()
        .map(remark ->
            withLayers(new JsonObject(), remark.layers())
                .put("at", micros(remark.atNanos()))
                .put("text", remark.text())
                .put("targets", targets(remark.points()))
                .putIfAny("beside", remark.beside())
                .build())
        .toList();
  }

  private static JsonObject withLayers(JsonObject json, Optional<List<DiagramLayer>> layers) {
    layers.ifPresent(all -> json.put("layers", all.stream().map(DiagramLayer::word).toList()));
    return json;
  }

  private static List<String> targets(List<Pointer> points) {
    return points.stream().map(Pointer::toString).toList();
  }

  private Object mistake(Mistake mistake) {
    return new JsonObject()
        .put("at", micros(mistake.before().atNanos()))
        .put("text", mistake.text())
        .put("targets", targets(mistake.points()))
        .build();
  }

  private Object task(LessonStep.Task task) {
    return new JsonObject()
        .put("text", play.texts().task())
        .put("commands", task.commands())
        .put("words", play.solution().stream().map(TypedStep::words).toList())
        .put("solution", play.solutionOutline().stream().map(one -> evidence(one).build()).toList())
        .put("goal", task.goal().map(Condition::text).orElse(""))
        .put("targets", targets(play.taskTargets()))
        .put(
            "nodes",
            play.taskTargets().stream()
                .filter(point -> point.kind() == Pointer.Kind.NODE)
                .map(Pointer::name)
                .sorted()
                .toList())
        .build();
  }

  /** Rounds up, as the rows of the recording do. */
  private long micros(long nanos) {
    return Math.max(0, Math.ceilDiv(nanos - play.stage().beganNanos(), 1_000));
  }

  private static JsonObject evidence(Evidence evidence) {
    JsonObject json =
        switch (evidence) {
          case Evidence.Command command ->
              new JsonObject()
                  .put("kind", "command")
                  .put(
                      "title",
                      (command.node().isEmpty() ? "" : command.node() + " $ ") + command.command())
                  .put("node", command.node())
                  .put("command", command.command())
                  .put("failed", command.failed());
          case Evidence.Edit edit ->
              new JsonObject().put("kind", "edit").put("title", edit.title());
          case Evidence.Listing listing ->
              new JsonObject().put("kind", "listing").put("title", listing.title());
          case Evidence.Picture picture -> new JsonObject().put("kind", "picture");
          case Evidence.Chart(var experiment, var result) ->
              new JsonObject()
                  .put("kind", "chart")
                  .put("title", result.title())
                  .put("axes", axes(experiment))
                  .put("limit", ExperimentResult.LIMIT_NANOS / 1000)
                  .put("series", result.series().stream().map(LessonJson::series).toList());
        };
    return json.put("lines", evidence.lines());
  }

  /** Returns the titles of the horizontal and the vertical axis. */
  private static List<String> axes(Experiment experiment) {
    return switch (experiment) {
      case ElectionTimeoutExperiment election ->
          List.of("time since the leader crashed", "trials that have a leader");
      case CommitTimeExperiment commit ->
          List.of("time since the write arrived", "writes that are committed");
    };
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
