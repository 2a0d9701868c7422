package dev.swarmsim.kubernetes.custom;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.DeducedTypes;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Checks a custom resource against its OpenAPI schema, in Kubernetes' words. A value that an update
 * leaves as it is stays valid, even if the schema has become stricter.
 */
public record SchemaValidation(Patterns patterns, FieldErrors errors) {
  /**
   * Checks a value.
   *
   * @param old its earlier version; null if there is none
   */
  public void check(Tree schema, Object value, Object old, String path) {
    if (value.equals(old)
        || (value == Tree.Null.NULL && schema.flag("nullable"))
        || !hasType(schema, value, path)) {
      return;
    }
    if (schema.at("enum") instanceof List<?> allowed) {
      errors.oneOf(path, value, allowed);
    }
    switch (value) {
      case String text -> checkText(schema, text, path);
      case Number number -> checkNumber(schema, number, path);
      case List<?> items ->
          checkList(schema, items, old instanceof List<?> earlier ? earlier : List.of(), path);
      case Tree tree ->
          checkObject(schema, tree, old instanceof Tree earlier ? earlier : Tree.EMPTY, path);
      default -> {
        // A boolean and null have only their types.
      }
    }
    checkAlternatives(schema, value, path);
  }

  private void violates(String path, Object value, String rule) {
    errors.invalid(path, value, path + " in body " + rule);
  }

  private boolean hasType(Tree schema, Object value, String path) {
    String found =
        switch (value) {
          case String text -> "string";
          case Long number -> "integer";
          case BigDecimal number -> "number";
          case Boolean flag -> "boolean";
          case List<?> list -> "array";
          case Tree tree -> "object";
          default -> "null";
        };
    String expected =
        schema.flag("x-kubernetes-int-or-string") ? "integer,string" : schema.text("type", found);
    boolean fits =
        List.of(expected.split(",", -1)).contains(found)
            || (expected.equals("number") && found.equals("integer"));
    if (!fits) {
      violates(path, found, "must be of type %s: \"%s\"".formatted(expected, found));
    }
    return fits;
  }

  private void checkText(Tree schema, String text, String path) {
    int length = text.codePointCount(0, text.length());
    if (length > schema.number("maxLength", Long.MAX_VALUE)) {
      errors.tooLong(path, schema.number("maxLength"));
    } else if (length < schema.number("minLength")) {
      violates(path, text, "should be at least " + schema.number("minLength") + " chars long");
    } else if (schema.has("pattern")
        && patterns
            .compile(schema.text("pattern"))
            .filter(pattern -> !pattern.test(text))
            .isPresent()) {
      violates(path, text, "should match '" + schema.text("pattern") + "'");
    } else if (schema.text("format").equals("date-time") && !isDate(text)) {
      violates(path, text, "must be of type date-time: " + TreeJson.of(text));
    }
  }

  private static boolean isDate(String text) {
    try {
      var _ = Times.parse(text);
      return !text.isEmpty();
    } catch (DateTimeException malformed) {
      return false;
    }
  }

  private void checkNumber(Tree schema, Number value, String path) {
    double number = value.doubleValue();
    boolean belowMax = schema.flag("exclusiveMaximum");
    boolean aboveMin = schema.flag("exclusiveMinimum");
    if (schema.at("maximum") instanceof Number max
        && (belowMax ? number >= max.doubleValue() : number > max.doubleValue())) {
      violates(path, value, "should be less than " + (belowMax ? "" : "or equal to ") + max);
    } else if (schema.at("minimum") instanceof Number min
        && (aboveMin ? number <= min.doubleValue() : number < min.doubleValue())) {
      violates(path, value, "should be greater than " + (aboveMin ? "" : "or equal to ") + min);
    } else if (schema.at("multipleOf") instanceof Number step
        && Math.abs(Math.IEEEremainder(number / step.doubleValue(), 1)) > 1e-9) {
      violates(path, value, "should be a multiple of " + step);
    }
  }

  private void checkList(Tree schema, List<?> items, List<?> old, String path) {
    if (items.size() > schema.number("maxItems", Long.MAX_VALUE)) {
      errors.tooMany(path, items.size(), schema.number("maxItems"));
    } else if (items.size() < schema.number("minItems")) {
      violates(path, items.size(), "should have at least " + schema.number("minItems") + " items");
    }
    String listType = schema.text("x-kubernetes-list-type", "atomic");
    List<String> keys = schema.texts("x-kubernetes-list-map-keys");
    UnaryOperator<Object> identity =
        item ->
            listType.equals("map") && item instanceof Tree tree
                ? tree.mapValues((key, value) -> keys.contains(key) ? value : null)
                : item;
    var earlier = new TreeMap<String, Object>();
    old.forEach(item -> earlier.put(TreeJson.of(identity.apply(item)), item));
    var seen = new TreeSet<String>();
    for (int i = 0; i < items.size(); i++) {
      Object id = identity.apply(items.get(i));
      String text = listType.equals("atomic") ? "" : TreeJson.of(id);
      check(schema.tree("items"), items.get(i), earlier.get(text), path + "[" + i + "]");
      if (!text.isEmpty() && !seen.add(text)) {
        errors.duplicate(path + "[" + i + "]", id);
      }
    }
  }

  private void checkObject(Tree schema, Tree object, Tree old, String path) {
    String prefix = path.isEmpty() ? "" : path + ".";
    if (object.size() > schema.number("maxProperties", Long.MAX_VALUE)) {
      errors.tooMany(path, object.size(), schema.number("maxProperties"));
    } else if (object.size() < schema.number("minProperties")) {
      violates(
          path,
          object.size(),
          "should have at least " + schema.number("minProperties") + " properties");
    }
    object.forEach((key, value) -> {
      Tree own = DeducedTypes.schemaOf(schema, key);
      if (!own.isEmpty()) {
        check(own, value, old.get(key), prefix + key);
      }
    });
    schema.texts("required").stream()
        .filter(key -> object.get(key) == null)
        .forEach(key -> errors.required(prefix + key, ""));
  }

  private void checkAlternatives(Tree schema, Object value, String path) {
    schema.trees("allOf").forEach(part -> check(part, value, null, path));
    if (schema.has("anyOf") && satisfied(schema.trees("anyOf"), value) == 0) {
      errors.invalid(path, "", "\"" + path + "\" must validate at least one schema (anyOf)");
    } else if (schema.has("oneOf") && satisfied(schema.trees("oneOf"), value) != 1) {
      errors.invalid(path, "", "\"" + path + "\" must validate one and only one schema (oneOf)");
    } else if (schema.has("not") && satisfied(List.of(schema.tree("not")), value) == 1) {
      errors.invalid(path, "", "\"" + path + "\" must not validate the schema (not)");
    }
  }

  private long satisfied(List<Tree> schemas, Object value) {
    return schemas.stream()
        .filter(schema -> {
          var trial = new SchemaValidation(patterns, new FieldErrors());
          trial.check(schema, value, null, "");
          return trial.errors().isEmpty();
        })
        .count();
  }
}
