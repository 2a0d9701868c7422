package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKey;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.read.KeyTable.KeyRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Generates the manual's pages of keys from the {@link KeyTable}s and the catalogues. */
final class FormatTables {
  private static final String GENERATED = "<!-- FormatPageTest generates this page. -->\n";

  private FormatTables() {}

  static String scenarioPage() {
    return """
    # Scenario keys

    These tables list everything that a scenario file can contain. [Scenario files](../reference/scenario.md) explains
    the parts with examples, and the [syntax of values](../reference/scenario.md#values).

    - What happens: [step](#step), [commands](#commands), [faults](#faults), [targets](#targets), [clients](#clients), [random steps](#random-steps)
    - What is expected: [expectations](#expectations), [facts](#facts), [marks](#marks), [liveness](#liveness)
    - Where it happens: [cluster](#cluster), [settings](#settings), [network](#network), [behaviour of containers](#behaviour)

    """
        + GENERATED
        + tables(ScenarioKeys.SCENARIO, StepKeys.STEP, StepKeys.TRIGGER)
        + section("Commands", commands())
        + tables(StepKeys.COMMAND)
        + section("Faults", "The examples omit `at`.\n\n" + faults())
        + section("Keys of faults", faultKeys())
        + section("Targets", entries("target", ScenarioCatalogue.targets()))
        + tables(
            ExpectKeys.EXPECTATIONS,
            ExpectKeys.INVARIANT,
            ExpectKeys.INSTANT,
            ExpectKeys.DEADLINE,
            ExpectKeys.SETTLING,
            ExpectKeys.EFFECT,
            ExpectKeys.HISTORY,
            ScenarioKeys.FAILING)
        + section("Facts", entries("fact", ScenarioCatalogue.facts()))
        + section("Marks", entries("mark", ScenarioCatalogue.marks()))
        + tables(
            ScenarioKeys.CLUSTER,
            ScenarioKeys.GROUP,
            ScenarioKeys.MACHINE,
            ScenarioKeys.PLUGINS,
            ScenarioKeys.SETTINGS,
            ScenarioKeys.NETWORK,
            ScenarioKeys.DISK,
            ScenarioKeys.CLOCKS)
        + tables(
            BehaviourKeys.BEHAVIOUR,
            BehaviourKeys.FAILURE,
            BehaviourKeys.EXIT,
            BehaviourKeys.MEMORY,
            BehaviourKeys.HEALTH,
            BehaviourKeys.LOG)
        + tables(ScenarioKeys.CLIENTS, ScenarioKeys.RANDOM)
        + section("Random faults", code(RandomCatalogue.faults()) + "\n")
        + tables(
            ScenarioKeys.SERIES, ScenarioKeys.VARIATION, ScenarioKeys.LIVENESS, ScenarioKeys.LIMITS)
        + tables(
            ExerciseKeys.EXERCISE,
            ExerciseKeys.GOAL,
            ExerciseKeys.LINE,
            ExerciseKeys.ANSWER,
            ExerciseKeys.TYPED);
  }

  static String lessonPage() {
    return """
    # Lesson keys

    These tables list everything that a lesson file can contain; [Write a lesson](../guides/writing-lessons.md) explains it.
    A lesson also has these [keys of a scenario](scenario-keys.md#scenario), of which `name` and `cluster` are required:
    %s.
    An action is one of those below, or any [step of a scenario](scenario-keys.md#step) without `at` and `when`.

    """
            .formatted(code(LessonKeys.SHARED))
        + GENERATED
        + tables(
            LessonKeys.LESSON,
            LessonKeys.STEP,
            LessonKeys.BEAT,
            LessonKeys.STOP,
            LessonKeys.OPTION,
            LessonKeys.CHOICE,
            LessonKeys.POINT,
            LessonKeys.ACTION);
  }

  private static String tables(KeyTable... tables) {
    var text = new StringBuilder();
    for (KeyTable table : tables) {
      var rows = header("key", "value", "meaning", "default");
      for (KeyRow key : table.keys()) {
        rows.append(row(code(key.name()), key.value().syntax(), key.meaning(), key.fallback()));
      }
      text.append(section(table.title(), rows.toString()));
    }
    return text.toString();
  }

  private static String section(String title, String body) {
    return "\n## " + title + "\n\n" + body;
  }

  private static String commands() {
    var table = header("action", "meaning", "keys", "example");
    for (ScenarioCatalogue.ActionEntry action : ScenarioCatalogue.actions()) {
      if (action.isCommand() || FaultCatalogue.named(action.name()).isEmpty()) {
        table.append(
            row(
                code(action.name()),
                action.description(),
                code(action.options()),
                code(action.example())));
      }
    }
    return table.toString();
  }

  private static String faults() {
    var table = header("fault", "effect", "keys", "ends with", "example");
    for (FaultKind<?> kind : FaultCatalogue.kinds()) {
      var ends = new ArrayList<String>();
      if (kind.has(Trait.LASTS)) {
        ends.add(kind.has(Trait.NEEDS_DURATION) ? "`for` (required)" : "`for`");
      }
      if (kind.has(Trait.HEALABLE)) {
        ends.add("`heal`");
      }
      String keys = code(kind.options().stream().map(FaultKey::name).toList());
      table.append(
          row(code(kind.name()), kind.help(), keys, String.join(", ", ends), code(kind.example())));
    }
    return table.toString();
  }

  private static String faultKeys() {
    var table = header("key", "faults", "meaning", "values", "default");
    FaultCatalogue.options()
        .forEach((key, faults) -> {
          String fallback =
              key.isRequired() ? "required" : code(key.defaultText().stream().toList());
          table.append(row(code(key.name()), code(faults), key.help(), key.syntax(), fallback));
        });
    return table.toString();
  }

  private static String entries(String title, List<ScenarioCatalogue.Entry> entries) {
    var table = header(title, "meaning");
    entries.forEach(entry -> table.append(row(code(entry.name()), entry.description())));
    return table.toString();
  }

  private static StringBuilder header(String... titles) {
    return new StringBuilder(row(titles)).append("| --- ".repeat(titles.length)).append("|\n");
  }

  private static String row(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  static String code(List<String> texts) {
    return texts.stream().map(FormatTables::code).collect(Collectors.joining(", "));
  }
}
