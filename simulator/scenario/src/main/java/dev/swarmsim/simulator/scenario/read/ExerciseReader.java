package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads {@code exercise:}, and rejects the parts of a scenario that an exercise cannot have, since
 * the student sets its pace.
 */
final class ExerciseReader {
  static final String KEY = "exercise";

  private static final int MAX_ITEMS = 20;
  private static final List<String> EXCLUDED_KEYS =
      List.of("ends", "workload", "random", "swarm", "liveness", "verdict", "replay", "served");

  private final ScenarioSpec scenario;
  private final Problems problems;

  /**
   * @param scenario all other parts of the file
   */
  ExerciseReader(ScenarioSpec scenario, Problems problems) {
    this.scenario = scenario;
    this.problems = problems;
  }

  /** Returns the scenario with its exercise. */
  Optional<ScenarioSpec> read(Section top, DocumentValue section) {
    if (!section.checkKeys(
        "title",
        "start",
        "goals",
        "stays",
        "hints",
        "cause",
        "faults",
        "gone",
        "solution",
        "answer")) {
      return Optional.empty();
    }
    for (String key : EXCLUDED_KEYS) {
      if (top.has(key) && !statesDefault(key)) {
        problems.add(top.keyNode(key), "an exercise cannot have \"%s\"".formatted(key));
      }
    }
    if (!top.has("about")) {
      section.reject("an exercise needs the scenario's key \"about\", which is its task");
    }
    Optional<Long> start = section.need("start").flatMap(this::time);
    start.ifPresent(nanos -> checkStart(section.get("start").orElseThrow(), nanos));
    List<Goal> goals =
        section
            .need("goals")
            .map(list -> GoalReader.goals(list, scenario.orchestrator().client()))
            .orElse(List.of());
    var exercise =
        new Exercise(
            section.need("title").flatMap(DocumentValue::text).orElse(""),
            start.orElse(0L),
            goals,
            section.get("stays").flatMap(this::time).orElse(Claim.STAYS_NANOS),
            texts(section, "hints"),
            section.get("cause").flatMap(DocumentValue::text).orElse(""),
            faults(section),
            gone(section),
            section.get("solution").map(this::solution).orElse(List.of()),
            section.get("answer").flatMap(answer -> answer(answer, start.orElse(0L))));
    return Optional.of(scenario.with(exercise));
  }

  private boolean statesDefault(String key) {
    return (key.equals("verdict") && scenario.verdict() instanceof ExpectedVerdict.Holds)
        || (key.equals("replay") && scenario.replay().isEmpty());
  }

  private void checkStart(DocumentValue start, long startNanos) {
    for (Step step : scenario.steps()) {
      if (step.action() instanceof Action.Skip) {
        start.reject("an exercise cannot have the step skip, as in line " + step.line());
      } else if (step.atNanos() >= startNanos) {
        start.reject(
            "the start must come after all steps, also after that in line "
                + step.line()
                + (step.when().isPresent()
                    ? "; give it an earlier \"at\", from which it waits"
                    : ""));
        return;
      }
    }
    if (scenario.expect().claims().stream().anyMatch(claim -> claim.toNanos() > startNanos)) {
      start.reject(
          "in an exercise, \"expect\" tests the steps, and must end by the start; use goals for the"
              + " time after it");
    }
  }

  private static List<String> faults(DocumentValue section) {
    List<String> known = FaultCatalogue.kinds().stream().map(FaultKind::name).distinct().toList();
    return items(section, "faults", known.size()).stream()
        .flatMap(item -> item.oneOf(known).stream())
        .toList();
  }

  private List<String> gone(DocumentValue section) {
    return items(section, "gone", Exercise.MAX_LINES).stream()
        .flatMap(item -> machine(item).stream())
        .toList();
  }

  private List<Exercise.Line> solution(DocumentValue list) {
    var lines = new ArrayList<Exercise.Line>();
    for (DocumentValue item : list.items("a line of the solution", 1, Exercise.MAX_LINES)) {
      if (item.checkKeys("on", "shell")) {
        lines.add(line(item, 0));
      }
    }
    return lines;
  }

  private Optional<Exercise.Answer> answer(DocumentValue answer, long startNanos) {
    if (!answer.checkKeys("by", "hints", "until", "lines")) {
      return Optional.empty();
    }
    var lines = new ArrayList<Exercise.Line>();
    long lastNanos = startNanos;
    for (DocumentValue item : items(answer, "lines", Exercise.MAX_LINES)) {
      if (item.checkKeys("at", "on", "shell")) {
        lastNanos = timeFrom(item, "at", lastNanos);
        lines.add(line(item, lastNanos));
      }
    }
    if (lines.stream().mapToLong(line -> line.text().length()).sum() > Exercise.MAX_CHARACTERS) {
      answer.reject("the lines of an answer may have 512 Ki characters together");
    }
    return Optional.of(
        new Exercise.Answer(
            answer.get("by").flatMap(DocumentValue::text).orElse(""),
            answer.get("hints").flatMap(hints -> hints.integer(0, MAX_ITEMS)).orElse(0),
            timeFrom(answer, "until", lastNanos),
            lines));
  }

  /** A line is not validated, because a student's mistakes are part of the answer. */
  private Exercise.Line line(DocumentValue item, long atNanos) {
    return new Exercise.Line(
        atNanos,
        item.need("on").flatMap(this::machine).orElse(""),
        item.need("shell").flatMap(DocumentValue::wholeText).orElse(""));
  }

  private long timeFrom(DocumentValue mapping, String key, long earliestNanos) {
    long nanos = mapping.need(key).flatMap(this::time).orElse(earliestNanos);
    if (nanos < earliestNanos) {
      mapping.reject(
          "\"%s\" must not be before %s".formatted(key, Durations.format(earliestNanos)));
    }
    return Math.max(nanos, earliestNanos);
  }

  private Optional<Long> time(DocumentValue value) {
    Optional<Long> nanos = value.duration();
    if (nanos.orElse(0L) > Exercise.MAX_NANOS) {
      value.reject("the times of an exercise are at most 24h");
      return Optional.empty();
    }
    return nanos;
  }

  private Optional<String> machine(DocumentValue value) {
    if (value.vocabulary().isEmpty()) {
      // The cluster has errors, so no name would be found.
      return Optional.empty();
    }
    List<String> names = scenario.cluster().names();
    return value
        .text()
        .map(scenario.orchestrator()::nodeName)
        .filter(names::contains)
        .or(() -> value.oneOf(names));
  }

  private static List<String> texts(DocumentValue mapping, String key) {
    return items(mapping, key, MAX_ITEMS).stream().flatMap(item -> item.text().stream()).toList();
  }

  private static List<DocumentValue> items(DocumentValue mapping, String key, int max) {
    return mapping.get(key).map(list -> list.items("an entry of " + key, 0, max)).orElse(List.of());
  }
}
