package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates a file against docker's JSON Schema. Like docker, reports the deepest violation,
 * preferring type errors (docker/cli, {@code cli/compose/schema}).
 */
final class SchemaCheck {
  private static final String RESOURCE = "config_schema_v3.13.json";
  private static final String NO_SCHEMA = "Must validate one and only one schema (oneOf)";
  private static final Mapping SCHEMA = read();

  private final FormatVersion version;

  private SchemaCheck(FormatVersion version) {
    this.version = version;
  }

  /** A schema violation. */
  private record Flaw(String field, boolean aboutType, String text, Place place) {
    int depth() {
      return field.split("\\.", -1).length;
    }

    boolean isClearerThan(Flaw other) {
      return depth() > other.depth()
          || (depth() == other.depth() && aboutType && !other.aboutType());
    }
  }

  private static Mapping read() {
    try (InputStream in = SchemaCheck.class.getResourceAsStream(RESOURCE)) {
      return ComposeYaml.read(RESOURCE, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ComposeException e) {
      throw new IllegalStateException(RESOURCE + " cannot be read", e);
    }
  }

  /**
   * Validates a file.
   *
   * @throws ComposeException with docker's message
   */
  static void check(Mapping file, FormatVersion version) throws ComposeException {
    var flaws = new ArrayList<Flaw>();
    new SchemaCheck(version).check(file, SCHEMA, KeyPath.ROOT, flaws);
    if (!flaws.isEmpty()) {
      int worst = 0;
      for (int i = 1; i < flaws.size(); i++) {
        worst = flaws.get(i).isClearerThan(flaws.get(worst)) ? i : worst;
      }
      Flaw flaw = flaws.get(worst);
      // The violation of the closest alternative comes next and is more specific.
      boolean choice = flaw.text().equals(NO_SCHEMA) && worst + 1 < flaws.size();
      String text = choice ? flaws.get(worst + 1).text() : flaw.text();
      throw new ComposeException(flaw.place(), flaw.field() + " " + text);
    }
  }

  private void check(ComposeValue value, Mapping schema, KeyPath path, List<Flaw> flaws) {
    if (schema.has("$ref")) {
      String name = schema.text("$ref").substring("#/definitions/".length());
      check(value, SCHEMA.mapping("definitions").mapping(name), path, flaws);
      return;
    }
    if (value instanceof Mapping && version.requiresShortForm(path)) {
      flaw(
          flaws,
          path,
          true,
          path.matches("services.*.ports.*") ? "must be a string or number" : "must be a string",
          value);
      return;
    }
    if (!schema.items("oneOf").isEmpty()) {
      oneOf(value, schema.items("oneOf"), path, flaws);
      return;
    }
    List<String> types = types(schema);
    if (!types.isEmpty() && types.stream().noneMatch(type -> is(value, type))) {
      flaw(flaws, path, true, "must be a " + human(types), value);
      return;
    }
    switch (value) {
      case Scalar scalar -> single(scalar, schema, path, flaws);
      case Sequence sequence -> list(sequence, schema, path, flaws);
      case Mapping mapping -> mapping(mapping, schema, path, flaws);
    }
  }

  private void oneOf(
      ComposeValue value, List<ComposeValue> branches, KeyPath path, List<Flaw> flaws) {
    List<Flaw> best = null;
    for (ComposeValue branch : branches) {
      var found = new ArrayList<Flaw>();
      check(value, (Mapping) branch, path, found);
      if (found.isEmpty()) {
        return;
      }
      boolean wrongKind =
          found.getFirst().aboutType() && found.getFirst().field().equals(field(path));
      if (best == null || !wrongKind) {
        best = found;
      }
    }
    flaw(flaws, path, false, NO_SCHEMA, value);
    flaws.addAll(best == null ? List.of() : best);
  }

  private static void single(Scalar value, Mapping schema, KeyPath path, List<Flaw> flaws) {
    List<String> allowed = schema.texts("enum");
    if (!allowed.isEmpty() && !allowed.contains(value.text())) {
      String list = String.join(", ", allowed.stream().map(word -> '"' + word + '"').toList());
      flaw(
          flaws,
          path,
          false,
          "%s must be one of the following: %s".formatted(field(path), list),
          value);
    }
    if (schema.text("format").equals("duration") && GoDuration.parse(value.text()).isEmpty()) {
      flaw(flaws, path, false, "Does not match format 'duration'", value);
    }
    if (schema.text("format").equals("ports") && !PortForms.isShortForm(value)) {
      flaw(flaws, path, false, "Does not match format 'ports'", value);
    }
    if (schema.has("minimum") && Numbers.whole(value.text()) < schema.number("minimum")) {
      flaw(
          flaws,
          path,
          false,
          "Must be greater than or equal to " + schema.number("minimum"),
          value);
    }
  }

  private void list(Sequence value, Mapping schema, KeyPath path, List<Flaw> flaws) {
    Optional<ComposeValue> items = schema.get("items");
    for (int i = 0; i < value.items().size(); i++) {
      if (items.orElse(null) instanceof Mapping of) {
        check(value.items().get(i), of, path.child(Integer.toString(i)), flaws);
      }
      for (int j = 0; schema.flag("uniqueItems") && j < i; j++) {
        if (plain(value.items().get(i)).equals(plain(value.items().get(j)))) {
          flaw(
              flaws,
              path,
              false,
              String.format(Locale.ROOT, "array items[%d,%d] must be unique", j, i),
              value.items().get(i));
        }
      }
    }
  }

  private static String plain(ComposeValue value) {
    return switch (value) {
      case Scalar scalar -> scalar.type() + scalar.text();
      case Sequence sequence ->
          sequence.items().stream().map(SchemaCheck::plain).toList().toString();
      case Mapping mapping -> {
        var entries = new ArrayList<String>();
        mapping.entries().forEach((key, item) -> entries.add(key + "=" + plain(item)));
        yield entries.toString();
      }
    };
  }

  private void mapping(Mapping value, Mapping schema, KeyPath path, List<Flaw> flaws) {
    for (String key : schema.texts("required")) {
      if (!value.entries().containsKey(key)) {
        flaw(flaws, path, false, key + " is required", value);
      }
    }
    for (var entry : value.entries().entrySet()) {
      Optional<Mapping> of = schemaOf(entry.getKey(), schema);
      if (of.isPresent() && !version.predates(path, entry.getKey())) {
        check(entry.getValue(), of.get(), path.child(entry.getKey()), flaws);
      } else if (schema.text("additionalProperties").equals("false")) {
        flaw(
            flaws,
            path,
            false,
            "Additional property " + entry.getKey() + " is not allowed",
            entry.getValue());
      }
    }
  }

  /** Returns the schema of a key; empty if the key is unknown. */
  private static Optional<Mapping> schemaOf(String key, Mapping schema) {
    if (schema.mapping("properties").entries().get(key) instanceof Mapping named) {
      return Optional.of(named);
    }
    for (var pattern : schema.mapping("patternProperties").entries().entrySet()) {
      if (Pattern.compile(pattern.getKey()).matcher(key).find()
          && pattern.getValue() instanceof Mapping matched) {
        return Optional.of(matched);
      }
    }
    return Optional.empty();
  }

  private static List<String> types(Mapping schema) {
    List<String> several = schema.texts("type");
    return several.isEmpty() && schema.has("type") ? List.of(schema.text("type")) : several;
  }

  private static boolean is(ComposeValue value, String type) {
    return switch (value) {
      case Mapping mapping -> type.equals("object");
      case Sequence sequence -> type.equals("array");
      case Scalar scalar ->
          switch (scalar.type()) {
            case STRING, TIME -> type.equals("string");
            case INTEGER -> type.equals("integer") || type.equals("number");
            case NUMBER -> type.equals("number");
            case BOOLEAN -> type.equals("boolean");
            case NULL -> type.equals("null");
          };
    };
  }

  private static String human(List<String> types) {
    List<String> words =
        types.stream()
            .map(type -> type.equals("object") ? "mapping" : type.equals("array") ? "list" : type)
            .toList();
    int last = words.size() - 1;
    return last == 0
        ? words.getFirst()
        : String.join(", ", words.subList(0, last)) + " or " + words.get(last);
  }

  private static String field(KeyPath path) {
    return path.keys().isEmpty() ? "(root)" : path.toString();
  }

  private static void flaw(
      List<Flaw> flaws, KeyPath path, boolean aboutType, String text, ComposeValue at) {
    flaws.add(new Flaw(field(path), aboutType, text, at.place()));
  }
}
