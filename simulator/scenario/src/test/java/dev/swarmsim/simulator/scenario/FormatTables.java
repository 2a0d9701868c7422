package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates the tables of {@code docs/reference/scenario.md} from the catalogues. */
final class FormatTables {
  private FormatTables() {}

  /** Returns the Markdown of each generated part, by the name in its marker. */
  static Map<String, String> all() {
    return Map.of(
        "commands",
        commands(),
        "faults",
        faults(),
        "fault keys",
        faultKeys(),
        "random faults",
        code(SwarmCatalogue.faults()) + "\n",
        "targets",
        entries("target", ScenarioCatalogue.targets()),
        "facts",
        entries("fact", ScenarioCatalogue.facts()),
        "marks",
        entries("mark", ScenarioCatalogue.marks()));
  }

  private static String commands() {
    var table = header("action", "meaning", "keys", "example");
    for (ScenarioCatalogue.ActionEntry action : ScenarioCatalogue.actions()) {
      if (FaultCatalogue.named(action.name()).isEmpty()) {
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
        .forEach(
            (key, faults) -> {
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

  private static String code(List<String> texts) {
    return texts.stream().map(FormatTables::code).collect(Collectors.joining(", "));
  }
}
