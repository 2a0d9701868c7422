package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.lessons.experiment.CommitTimeExperiment;
import dev.swarmsim.simulator.lessons.experiment.ElectionTimeoutExperiment;
import dev.swarmsim.simulator.lessons.experiment.TimeoutRange;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.read.DocumentValue;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the lists under {@code setup}, {@code do} and {@code then}. */
final class LessonActionReader {
  private static final List<String> OWN_ACTIONS =
      List.of(
          "wait", "until", "show", "file", "edit", "retry", "election-timeouts", "commit-times");
  private static final List<String> VIEWS =
      Stream.of(LessonAction.Show.values())
          .map(view -> view.name().toLowerCase(Locale.ROOT))
          .toList();
  private static final int MAX_ACTIONS = 50;
  private static final int MAX_SERIES = 6;
  private static final int MAX_TRIALS = 1000;
  private static final int MAX_MANAGERS = 15;

  private LessonActionReader() {}

  static List<LessonAction> actions(Optional<DocumentValue> list) {
    return list.stream()
        .flatMap(items -> items.items("an action", 1, MAX_ACTIONS).stream())
        .flatMap(item -> action(item).stream())
        .toList();
  }

  private static Optional<LessonAction> action(DocumentValue item) {
    List<String> keys = item.keys();
    Optional<String> own = keys.stream().filter(OWN_ACTIONS::contains).findFirst();
    if (keys.isEmpty()
        || ScenarioCatalogue.actions().stream().anyMatch(action -> keys.contains(action.name()))) {
      return item.step().map(LessonAction.Run::new);
    }
    if (own.isEmpty()) {
      Optional<String> meant = Suggestions.nearest(keys.getFirst(), OWN_ACTIONS);
      if (meant.isEmpty()) {
        return item.step().map(LessonAction.Run::new);
      }
      item.reject("unknown action \"" + keys.getFirst() + "\"", meant);
      return Optional.empty();
    }
    return switch (own.get()) {
      case "wait" -> pause(only(item, "wait"));
      case "until" -> until(item).map(action -> onItsSide(item, action));
      case "file" ->
          only(item, "file").text().map(path -> new LessonAction.PrintFile(item.line(), path));
      case "edit" -> edit(item);
      case "retry" -> retry(only(item, "retry"));
      case "show" -> show(item).map(action -> onItsSide(item, action));
      case "election-timeouts" ->
          Optional.of(
              new LessonAction.Measure(
                  new ElectionTimeoutExperiment(
                      series(item, own.get(), LessonActionReader::range), trials(item))));
      default ->
          Optional.of(
              new LessonAction.Measure(
                  new CommitTimeExperiment(
                      series(item, own.get(), count -> count.integer(1, MAX_MANAGERS)),
                      trials(item))));
    };
  }

  private static Optional<LessonAction> edit(DocumentValue item) {
    item.checkKeys("edit", "on", "below", "remove", "add");
    Optional<String> path = item.need("edit").flatMap(DocumentValue::text);
    Optional<String> node = item.need("on").flatMap(DocumentValue::text);
    boolean removes = item.get("remove").isPresent();
    if (removes == item.get("below").isPresent() || (!removes && item.get("add").isEmpty())) {
      item.reject("an edit needs \"below\" and \"add\", or \"remove\" with or without \"add\"");
      return Optional.empty();
    }
    Optional<String> start = item.get(removes ? "remove" : "below").flatMap(DocumentValue::text);
    String added = item.get("add").flatMap(DocumentValue::text).orElse("");
    if (path.isEmpty() || node.isEmpty() || start.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new LessonAction.Edit(
            item.line(), node.get(), path.get(), start.get().strip(), removes, added));
  }

  private static Optional<LessonAction> retry(DocumentValue value) {
    Optional<Step> step = value.step();
    if (step.isPresent() && !(step.get().action() instanceof Action.Command)) {
      value.reject("only a command can be retried");
    }
    return step.map(LessonAction.Retry::new);
  }

  private static LessonAction onItsSide(DocumentValue item, LessonAction action) {
    return BeatReader.beside(item) ? new LessonAction.Beside(action) : action;
  }

  private static Optional<LessonAction> show(DocumentValue item) {
    item.checkKeys("show", "in");
    DocumentValue view = item.get("show").orElseThrow();
    return (view.text().equals(Optional.of("cluster")) ? Optional.of("swarm") : view.oneOf(VIEWS))
        .map(word -> LessonAction.Show.valueOf(word.toUpperCase(Locale.ROOT)));
  }

  private static DocumentValue only(DocumentValue item, String key) {
    item.checkKeys(key);
    return item.get(key).orElseThrow();
  }

  private static Optional<LessonAction> until(DocumentValue item) {
    item.checkKeys("until", "takes", "in");
    Optional<Condition> condition = item.get("until").flatMap(DocumentValue::condition);
    Distribution takes =
        item.get("takes")
            .flatMap(DocumentValue::distribution)
            .orElse(new Distribution.Uniform(0, LessonAction.MAX_NANOS));
    if (takes instanceof Distribution.Uniform(long min, long max)) {
      return condition.map(that -> new LessonAction.Until(item.line(), that, min, max));
    }
    item.get("takes").orElseThrow().reject("takes must be a range, as in 15s..25s");
    return Optional.empty();
  }

  private static Optional<LessonAction> pause(DocumentValue value) {
    Optional<Long> nanos = value.duration();
    if (nanos.orElse(0L) > LessonAction.MAX_NANOS) {
      value.reject("wait must be at most " + Durations.format(LessonAction.MAX_NANOS));
    }
    return nanos.map(LessonAction.Wait::new);
  }

  private static <T> List<T> series(
      DocumentValue item, String key, Function<DocumentValue, Optional<T>> reader) {
    item.checkKeys(key, "trials");
    return item.get(key).orElseThrow().items("an entry of " + key, 1, MAX_SERIES).stream()
        .flatMap(value -> reader.apply(value).stream())
        .toList();
  }

  private static int trials(DocumentValue item) {
    return item.get("trials").flatMap(value -> value.integer(1, MAX_TRIALS)).orElse(MAX_TRIALS);
  }

  private static Optional<TimeoutRange> range(DocumentValue value) {
    try {
      return value.distribution().map(TimeoutRange::of);
    } catch (IllegalArgumentException unusable) {
      value.reject(unusable.getMessage());
      return Optional.empty();
    }
  }
}
