package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A value in an object that is being validated, with its path. The checks report to the object's
 * {@link FieldErrors}, in the order in which they are called.
 *
 * <p>A part may be missing, and then reads as empty or zero. Its path is only built for an error.
 */
public final class Part {
  private final Part parent;
  private final Object step;
  private final Object value;
  private final FieldErrors errors;

  private Part(Part parent, Object step, Object value, FieldErrors errors) {
    this.parent = parent;
    this.step = step;
    this.value = value;
    this.errors = errors;
  }

  public static Part of(Tree object, FieldErrors errors) {
    return new Part(null, "", object, errors);
  }

  /** Returns a part whose path is known. */
  static Part named(String path, Object value, FieldErrors errors) {
    return new Part(null, path, value, errors);
  }

  /** Returns the part at a path of fields. */
  public Part at(String path) {
    return new Part(this, path, tree().at(path), errors);
  }

  /** Returns the entry of a map. */
  Part key(String key) {
    return new Part(this, List.of(key), tree().get(key), errors);
  }

  /** Returns a part with this path and another value, since Kubernetes often blames a neighbour. */
  Part showing(Object other) {
    return new Part(parent, step, other, errors);
  }

  /** Returns this part as Kubernetes shows a structure of some type in an error. */
  Part asStruct(String type) {
    return showing(new GoStruct(SchemaTable.type(type), value));
  }

  List<Part> items() {
    if (!(value instanceof List<?> list)) {
      return List.of();
    }
    var items = new ArrayList<Part>(list.size());
    list.forEach(item -> items.add(new Part(this, items.size(), item, errors)));
    return List.copyOf(items);
  }

  void each(String path, Consumer<Part> check) {
    if (has(path)) {
      at(path).items().forEach(check);
    }
  }

  /** Passes each key of the map at a path, and its entry. */
  void entries(String path, BiConsumer<String, Part> check) {
    tree().tree(path).keys().forEach(key -> check.accept(key, at(path).key(key)));
  }

  void ifSet(String path, Consumer<Part> check) {
    if (has(path)) {
      check.accept(at(path));
    }
  }

  String path() {
    String before = parent == null ? "" : parent.path();
    return step instanceof Integer
        ? before + "[" + step + "]"
        : before + (before.isEmpty() || step instanceof List ? "" : ".") + step;
  }

  FieldErrors errors() {
    return errors;
  }

  // ---- Values

  Object value() {
    return value;
  }

  boolean isSet() {
    return value != null;
  }

  boolean has(String path) {
    return tree().has(path);
  }

  boolean is(String text) {
    return text().equals(text);
  }

  Tree tree() {
    return value instanceof Tree tree ? tree : Tree.EMPTY;
  }

  String text() {
    return value instanceof String text ? text : "";
  }

  String text(String path) {
    return tree().text(path);
  }

  long number() {
    return value instanceof Long number ? number : 0;
  }

  long number(String path) {
    return tree().number(path);
  }

  boolean flag(String path) {
    return tree().flag(path);
  }

  Quantity quantity() {
    return Quantity.parse(text());
  }

  // ---- Checks

  /** Requires a value that is not the empty text, and returns whether there is one. */
  boolean required() {
    return required("");
  }

  boolean required(String detail) {
    boolean missing = value == null || value.equals("");
    requiredIf(missing, detail);
    return !missing;
  }

  void requiredIf(boolean fails, String detail) {
    if (fails) {
      errors.required(path(), detail);
    }
  }

  void invalid(String detail) {
    errors.invalid(path(), value, detail);
  }

  void notSimulated(String detail) {
    errors.notSimulated(path(), value, detail);
  }

  void invalidIf(boolean fails, String detail) {
    if (fails) {
      invalid(detail);
    }
  }

  void forbiddenIf(boolean fails, String detail) {
    if (fails) {
      errors.forbidden(path(), detail);
    }
  }

  /** Forbids this part to be set if a condition holds. */
  void absentIf(boolean holds, String detail) {
    forbiddenIf(holds && isSet(), detail);
  }

  /** Returns this part with the empty text in place of no value. */
  Part asText() {
    return showing(text());
  }

  /** Checks a text with one of {@link NameRules}, and returns whether it passed. */
  boolean matches(Function<String, List<String>> form) {
    List<String> problems = form.apply(text());
    problems.forEach(problem -> errors.invalid(path(), text(), problem));
    return problems.isEmpty();
  }

  void requiredAs(Function<String, List<String>> form) {
    if (required()) {
      matches(form);
    }
  }

  /** Checks the text at a path, if there is one. */
  void optional(String path, Function<String, List<String>> form) {
    ifSet(path, part -> part.matches(form));
  }

  void oneOf(String... supported) {
    if (!Arrays.asList(supported).contains(text())) {
      errors.oneOf(path(), text(), List.of(supported));
    }
  }

  /** Requires one of some texts at a path, if it has any. */
  void optionalOf(String path, String... supported) {
    ifSet(path, part -> part.oneOf(supported));
  }

  /** Requires a value that no earlier item had, and returns whether it is new. */
  boolean unique(Set<Object> earlier) {
    Object id = value == null ? "" : value;
    boolean added = earlier.add(id);
    if (!added) {
      errors.duplicate(path(), id);
    }
    return added;
  }

  /** Requires the numbers at some paths to be 0 or more. */
  void notNegative(String... paths) {
    for (String path : paths) {
      if (number(path) < 0) {
        at(path).invalid("must be greater than or equal to 0");
      }
    }
  }

  void positive(String detail) {
    showing(number()).invalidIf(number() <= 0, detail);
  }

  void between(long min, long max) {
    if (number() < min || number() > max) {
      showing(number()).invalid("must be between %d and %d, inclusive".formatted(min, max));
    }
  }

  void atMostItems(int max) {
    if (value instanceof List<?> items && items.size() > max) {
      errors.tooMany(path(), items.size(), max);
    }
  }

  /** Returns whether the value at a path differs from that in the old version of this part. */
  boolean changes(String path, Tree old) {
    return !Objects.equals(tree().at(path), old.at(path));
  }

  /** Requires the values at some paths to be those of the old version, if there is one. */
  void immutable(Tree old, String... paths) {
    for (String path : paths) {
      at(path).invalidIf(!old.isEmpty() && changes(path, old), "field is immutable");
    }
  }
}
