package dev.swarmsim.simulator.lesson;

import dev.swarmsim.simulator.scenario.DocumentValue;
import dev.swarmsim.simulator.scenario.ScenarioDocument;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.List;

/** Parses and validates lesson files, reporting all errors together. */
public final class LessonReader {
  /** The most combinations of choices; each one is simulated for a check or a page. */
  private static final int MAX_PATHS = 64;

  private static final int MAX_STEPS = 50;
  private static final int MAX_OPTIONS = 9;
  private static final int MAX_LINES = 20;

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
            reader, "lesson", List.of("title", "setup", "steps", "remember", "next"), file, text);
    DocumentValue top = document.top();
    String title = required(top, "title");
    List<LessonAction> setup = LessonActionReader.actions(top.get("setup"));
    List<LessonStep> steps = top.need("steps").map(LessonReader::steps).orElse(List.of());
    List<String> remember = texts(top, "remember");
    List<String> next = texts(top, "next");
    return new Lesson(text, title, document.finish(), setup, steps, remember, next);
  }

  private static List<LessonStep> steps(DocumentValue list) {
    var steps = new ArrayList<LessonStep>();
    int paths = 1;
    for (DocumentValue item : list.items("a step", 1, MAX_STEPS)) {
      if (item.checkKeys(
          "title", "say", "choose", "ask", "options", "task", "do", "goal", "then", "why")) {
        steps.add(step(item));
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

  private static LessonStep step(DocumentValue step) {
    requires(step, "ask", "options", "what the learner can guess");
    requires(step, "options", "ask", "the question");
    requires(step, "task", "do", "the actions that solve it");
    requires(
        step, "do", "task", "what the learner is asked to do; other actions belong under \"then\"");
    requires(step, "goal", "task", "what the learner is asked to do");
    return new LessonStep(
        step.line(),
        required(step, "title"),
        text(step, "say"),
        step.get("choose").map(LessonReader::choices).orElse(List.of()),
        text(step, "ask"),
        step.get("options").map(LessonReader::options).orElse(List.of()),
        step.get("task")
            .map(
                task ->
                    new LessonStep.Task(
                        LessonText.read(task),
                        LessonActionReader.actions(step.get("do")),
                        step.get("goal").flatMap(DocumentValue::condition))),
        LessonActionReader.actions(step.get("then")),
        text(step, "why"));
  }

  private static void requires(DocumentValue step, String key, String other, String meaning) {
    if (step.get(other).isEmpty()) {
      step.get(key)
          .ifPresent(
              value ->
                  value.reject(
                      "a step with \"%s\" needs \"%s\": %s".formatted(key, other, meaning)));
    }
  }

  private static List<LessonStep.Choice> choices(DocumentValue list) {
    var choices = new ArrayList<LessonStep.Choice>();
    for (DocumentValue item : list.items("a choice", 2, MAX_OPTIONS)) {
      if (item.checkKeys("text", "do")) {
        choices.add(
            new LessonStep.Choice(
                required(item, "text"), LessonActionReader.actions(item.get("do"))));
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
      item.checkKeys("text", "if", "shows", "why");
    }
    return new LessonStep.Option(
        plain ? item.text().orElse("") : required(item, "text"),
        item.get("if").flatMap(DocumentValue::condition),
        texts(item, "shows"),
        text(item, "why"));
  }

  private static String required(DocumentValue mapping, String key) {
    return mapping.need(key).flatMap(DocumentValue::text).orElse("");
  }

  private static LessonText text(DocumentValue mapping, String key) {
    return mapping.get(key).map(LessonText::read).orElse(LessonText.NONE);
  }

  private static List<String> texts(DocumentValue mapping, String key) {
    return mapping.get(key).stream()
        .flatMap(list -> list.items("an entry of " + key, 1, MAX_LINES).stream())
        .flatMap(item -> item.text().stream())
        .toList();
  }
}
