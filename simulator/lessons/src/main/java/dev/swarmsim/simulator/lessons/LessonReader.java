package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.DocumentValue;
import dev.swarmsim.simulator.scenario.read.ScenarioDocument;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses and validates lesson files, reporting all errors together. */
public final class LessonReader {
  /** The most combinations of choices; each one is simulated for a check or a page. */
  private static final int MAX_PATHS = 64;

  private static final int MAX_STEPS = 50;
  private static final int MAX_OPTIONS = 9;
  private static final int MAX_LINES = 20;

  private static final List<String> STEP_KEYS =
      List.of(
          "title", "layers", "say", "file", "choose", "ask", "options", "task", "do", "goal",
          "then", "stops", "score", "why");

  private static final String NOTHING_BESIDE =
      "\"in: swarm\" needs \"beside: swarm\" at the top of a lesson about Kubernetes";

  private LessonReader() {}

  /**
   * Reads a lesson.
   *
   * @param file the file name for error messages
   * @throws ScenarioException if the text is not a valid lesson
   */
  public static Lesson read(String file, String text, ScenarioReader reader)
      throws ScenarioException {
    var document =
        new ScenarioDocument(
            reader,
            "lesson",
            List.of("title", "beside", "layers", "setup", "steps", "remember", "next"),
            file,
            text);
    DocumentValue top = document.top();
    String title = required(top, "title");
    List<LessonAction> setup = LessonActionReader.actions(top.get("setup"));
    Optional<List<DiagramLayer>> layers = BeatReader.layers(top);
    boolean both = top.get("beside").flatMap(value -> value.oneOf(List.of("swarm"))).isPresent();
    if (both && document.orchestrator().filter(one -> one.has(Capability.TWIN)).isPresent()) {
      top.get("beside")
          .orElseThrow()
          .reject(
              "a swarm runs beside Kubernetes only; add \"orchestrator: kubernetes\" to the"
                  + " cluster");
    }
    if (!both && setup.stream().anyMatch(LessonAction.Beside.class::isInstance)) {
      top.get("setup").orElseThrow().reject(NOTHING_BESIDE);
    }
    List<LessonStep> steps =
        top.need("steps").map(list -> steps(list, layers, both)).orElse(List.of());
    List<String> remember = texts(top, "remember");
    List<String> next = texts(top, "next");
    return new Lesson(text, title, document.finish(), both, setup, steps, remember, next);
  }

  private static List<LessonStep> steps(
      DocumentValue list, Optional<List<DiagramLayer>> layers, boolean both) {
    var steps = new ArrayList<LessonStep>();
    int paths = 1;
    for (DocumentValue item : list.items("a step", 1, MAX_STEPS)) {
      if (item.checkKeys(STEP_KEYS.toArray(String[]::new))) {
        steps.add(step(item, layers));
        if (!both && steps.getLast().looksBeside()) {
          item.reject(NOTHING_BESIDE);
        }
        paths *= Math.max(1, steps.getLast().choices().size());
      }
      if (paths > MAX_PATHS) {
        item.reject(
            "the choices up to here have %d combinations, and at most %d are allowed; split the lesson"
                .formatted(paths, MAX_PATHS));
        break;
      }
    }
    return steps;
  }

  private static LessonStep step(DocumentValue step, Optional<List<DiagramLayer>> layers) {
    requires(step, "ask", "options", "what the learner can guess");
    requires(step, "options", "ask", "the question");
    requires(step, "task", "do", "the actions that solve it");
    requires(
        step, "do", "task", "what the learner is asked to do; other actions belong under \"then\"");
    requires(step, "goal", "task", "what the learner is asked to do");
    return new LessonStep(
        step.line(),
        required(step, "title"),
        BeatReader.layers(step).or(() -> layers),
        BeatReader.beats(step.get("say")),
        items(step, "file")
            .flatMap(item ->
                item.text().map(path -> new LessonAction.PrintFile(item.line(), path)).stream())
            .toList(),
        step.get("choose").map(LessonReader::choices).orElse(List.of()),
        text(step, "ask"),
        step.get("options").map(LessonReader::options).orElse(List.of()),
        step.get("task")
            .map(task ->
                new LessonStep.Task(
                    LessonText.read(task, false),
                    LessonActionReader.actions(step.get("do")),
                    step.get("goal").flatMap(DocumentValue::condition))),
        LessonActionReader.actions(step.get("then")),
        BeatReader.stops(step.get("stops")),
        items(step, "score").flatMap(item -> item.criterion().stream()).toList(),
        BeatReader.beats(step.get("why")));
  }

  private static void requires(DocumentValue step, String key, String other, String meaning) {
    if (step.get(other).isEmpty()) {
      step.get(key)
          .ifPresent(value ->
              value.reject("a step with \"%s\" needs \"%s\": %s".formatted(key, other, meaning)));
    }
  }

  private static List<LessonStep.Choice> choices(DocumentValue list) {
    var choices = new ArrayList<LessonStep.Choice>();
    for (DocumentValue item : list.items("a choice", 2, MAX_OPTIONS)) {
      if (item.checkKeys("text", "do", "stops")) {
        choices.add(
            new LessonStep.Choice(
                required(item, "text"),
                LessonActionReader.actions(item.get("do")),
                BeatReader.stops(item.get("stops"))));
      }
    }
    return choices;
  }

  private static List<LessonStep.Option> options(DocumentValue list) {
    List<DocumentValue> items = list.items("an option", 2, MAX_OPTIONS);
    if (!items.isEmpty()
        && items.stream()
            .allMatch(item -> item.get("if").isEmpty() && item.get("shows").isEmpty())) {
      list.reject(
          "no option can be right; give one a test, as in {text: Yes, if: writable} or {text: No,"
              + " shows: Error}");
    }
    return items.stream().map(LessonReader::option).toList();
  }

  private static LessonStep.Option option(DocumentValue item) {
    boolean plain = item.keys().isEmpty();
    if (!plain) {
      item.checkKeys("text", "if", "in", "shows", "why", "otherwise");
    }
    boolean tested = item.get("if").isPresent() || item.get("shows").isPresent();
    if (!tested) {
      item.get("otherwise")
          .ifPresent(value ->
              value.reject(
                  "an option without a test is always wrong, so its reply belongs under"
                      + " \"why\""));
    }
    return new LessonStep.Option(
        item.line(),
        plain ? item.text().orElse("") : required(item, "text"),
        item.get("if").flatMap(DocumentValue::condition),
        BeatReader.beside(item),
        texts(item, "shows"),
        tested ? BeatReader.beats(item.get("why")) : List.of(),
        BeatReader.beats(item.get(tested ? "otherwise" : "why")));
  }

  private static String required(DocumentValue mapping, String key) {
    return mapping.need(key).flatMap(DocumentValue::text).orElse("");
  }

  private static LessonText text(DocumentValue mapping, String key) {
    return mapping.get(key).map(value -> LessonText.read(value, false)).orElse(LessonText.NONE);
  }

  private static List<String> texts(DocumentValue mapping, String key) {
    return items(mapping, key).flatMap(item -> item.text().stream()).toList();
  }

  private static Stream<DocumentValue> items(DocumentValue mapping, String key) {
    return mapping.get(key).stream()
        .flatMap(list -> list.items("an entry of " + key, 1, MAX_LINES).stream());
  }
}
