package dev.swarmsim.simulator.scenario.read;

import static dev.swarmsim.simulator.scenario.read.KeyTable.object;
import static dev.swarmsim.simulator.scenario.read.KeyTable.optional;
import static dev.swarmsim.simulator.scenario.read.KeyTable.required;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.ANY;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.CONDITION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DISTRIBUTION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DURATION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.FLAG;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.SIZE;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXT;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXTS;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.decimal;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.either;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.integer;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.pattern;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.words;

import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKey;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.read.KeyTable.KeyRow;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue.ActionEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys of steps. Those of faults come from the {@link FaultCatalogue}. */
final class StepKeys {
  private static final ValueSchema NODE =
      either(
              words(
                  Stream.of(Target.Group.values())
                      .map(group ->
                          new ScenarioCatalogue.Entry(group.toString(), group.description()))
                      .toList()),
              ValueSchema.of("", "type", List.of("string", "number")))
          .as("[target](#targets)")
          .named("node");
  static final ValueSchema TARGET = NODE.oneOrList().as(NODE.syntax()).named("target");

  static final KeyTable TRIGGER =
      new KeyTable(
          "Trigger",
          required("that", CONDITION, "the condition to wait for"),
          optional("after", DURATION, "the delay between the condition and the step", "`0s`"),
          optional("times", integer(1, 1_000_000), "how often the step may run", "`1`"));

  private static final KeyRow AT =
      optional(
          "at",
          DURATION,
          "the time of the step; with `when`, the time from which the condition is watched",
          "required; with `when`, the time of the previous step");
  private static final KeyRow WHEN =
      optional("when", either(CONDITION, TRIGGER.value()), "a condition to wait for");
  private static final KeyRow ID =
      optional(
          "id",
          TEXT.with("pattern", "^[a-z][a-z0-9-]{0,62}$").as("lowercase letters, digits and `-`"),
          "a name by which `heal` and `expect` refer to the step");
  private static final KeyRow MAY_FAIL =
      optional(
          "may-fail",
          FLAG,
          "whether the target may match no node, or the command may fail; its output is still"
              + " checked",
          "`false`");
  static final KeyRow MAY_BE_UNTESTED =
      optional(
          Expectations.MAY_BE_UNTESTED,
          FLAG,
          "whether a run passes although it [has not tested"
              + " this](../reference/scenario.md#what-a-pass-has-tested)",
          "`false`");
  private static final KeyRow FOR =
      optional(
          "for",
          DURATION,
          "the time after which a fault ends: crashed machines restart, cut links heal",
          "no end");
  static final KeyTable STEP = new KeyTable("Step", AT, WHEN, ID, FOR, MAY_FAIL, MAY_BE_UNTESTED);

  static final KeyTable COMMAND =
      new KeyTable(
          "Keys of commands",
          required(
              "on",
              NODE,
              "the one node on which the command runs; for a program such as `docker` or `etcdctl`"
                  + " by default `a-live-manager`"),
          optional("shows", TEXTS, "what the output must contain"),
          optional("lacks", TEXTS, "what the output must not contain"),
          optional("refused", TEXT, "the command must fail with an error that contains this text"),
          optional(
              "exit", integer(0, 255), "the expected exit code", "0; with `refused`, any other"),
          optional(
              "as",
              pattern("uppercase name", "[A-Z][A-Z0-9_]*"),
              "saves the output, which later commands use as `$NAME`"),
          optional("times", integer(1, 1000), "the number of connections", "`1`"),
          required("from", TEXT, "the service or slot whose container does the lookup"));

  /** The other commands take a text. */
  private static final Map<String, ValueSchema> COMMAND_VALUES =
      Map.of("shuffle", integer(0, 1_000_000), "skip", DURATION);

  private static final Pattern NUMBERS = Pattern.compile("([0-9.]+) to ([0-9.]+)");
  private static final Pattern WORDS = Pattern.compile("down|[a-z-]+(, [a-z-]+)+");

  /** A step of a scenario. */
  static final ValueSchema TIMED =
      steps(List.of(AT, WHEN, ID, MAY_FAIL, MAY_BE_UNTESTED), key -> key)
          .with("allOf", List.of(either(having("at"), having("when"))))
          .named("step");

  /** A step without a time, as in a lesson. */
  static final ValueSchema UNTIMED = steps(List.of(ID, MAY_FAIL), key -> key).named("step");

  /** A step without a time whose values may be placeholders, and so are not checked. */
  static final ValueSchema DRAWN =
      steps(List.of(ID, MAY_FAIL), StepKeys::unchecked).named("drawn-step");

  private StepKeys() {}

  /** Returns a key that takes any value. */
  static KeyRow unchecked(KeyRow key) {
    return new KeyRow(key.name(), ANY, key.meaning(), key.fallback().replace("`", ""));
  }

  private static ValueSchema having(String key) {
    return ValueSchema.of("", "required", List.of(key));
  }

  private static ValueSchema steps(List<KeyRow> common, UnaryOperator<KeyRow> change) {
    var steps = new ArrayList<ValueSchema>();
    for (ActionEntry action : ScenarioCatalogue.actions()) {
      List<KeyRow> own =
          FaultCatalogue.named(action.name())
              .filter(_ -> !action.isCommand())
              .map(StepKeys::keys)
              .orElseGet(() -> keys(action));
      steps.add(
          object(Stream.concat(own.stream(), common.stream()).map(change).toList())
              .with("title", action.name()));
    }
    return ValueSchema.of("[steps](#step)", "anyOf", steps);
  }

  private static List<KeyRow> keys(ActionEntry command) {
    // As a fault, etcdctl takes several nodes.
    ValueSchema on = FaultCatalogue.named(command.name()).isPresent() ? TARGET : NODE;
    KeyRow action =
        required(
            command.name(),
            COMMAND_VALUES.getOrDefault(command.name(), TEXT),
            command.description());
    return Stream.concat(
            Stream.of(action),
            COMMAND.keys().stream()
                .filter(key -> command.options().contains(key.name()))
                .map(key ->
                    command.isCommand() && key.name().equals("on")
                        ? optional("on", on, key.meaning(), "`a-live-manager`")
                        : key))
        .toList();
  }

  private static List<KeyRow> keys(FaultKind<?> fault) {
    var keys = new ArrayList<KeyRow>();
    keys.add(required(fault.name(), value(fault.subject()), fault.help()));
    for (FaultKey<?> key : fault.options()) {
      Optional<String> fallback = key.defaultText().map("`%s`"::formatted);
      keys.add(
          key.isRequired()
              ? required(key.name(), value(key), key.help())
              : optional(key.name(), value(key), key.help(), fallback.orElse("")));
    }
    if (fault.has(Trait.LASTS)) {
      keys.add(fault.has(Trait.NEEDS_DURATION) ? required("for", DURATION, FOR.meaning()) : FOR);
    }
    return keys;
  }

  /** Translates the words in which the catalogue gives a key's values; others mean any text. */
  private static ValueSchema value(FaultKey<?> key) {
    Matcher numbers = NUMBERS.matcher(key.syntax());
    if (numbers.matches()) {
      return key.syntax().contains(".")
          ? decimal(numbers.group(1), numbers.group(2))
          : integer(Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2)));
    }
    return switch (key.syntax()) {
      case "target" -> TARGET;
      case "one node" -> NODE;
      case "two or more groups" -> TARGET.list().with("minItems", 2);
      case "service or slot" -> TEXTS;
      case "duration or distribution" -> DISTRIBUTION;
      case "size" -> SIZE;
      default -> WORDS.matcher(key.syntax()).matches() ? words(key.syntax().split(", ")) : TEXT;
    };
  }
}
