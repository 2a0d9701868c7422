package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Substitutes variables: {@code $NAME}, {@code ${NAME}}, {@code ${NAME:-default}}, {@code
 * ${NAME-default}}, {@code ${NAME:?error}} and {@code ${NAME?error}}. {@code $$} is a dollar sign,
 * and an unset variable is empty (docker/cli, compose/template).
 *
 * <p>As in docker, operators also work without braces, so {@code $TAG-alpine} has the default
 * {@code alpine}; a dash in an error text starts a default; and a later variable in the same string
 * clears an earlier error.
 */
final class Interpolation {
  private static final String EXPRESSION = "([_a-zA-Z]\\w*(?::?[-?][^}]*)?)";
  private static final Pattern DOLLAR =
      Pattern.compile("\\$(?:(\\$)|" + EXPRESSION + "|\\{" + EXPRESSION + "}|)");

  /** The first of these that occurs anywhere in an expression applies. */
  private static final List<String> OPERATORS = List.of(":-", "-", ":?", "?");

  private final Function<String, Optional<String>> environment;
  private final UnsetVariable.Handler unset;

  /** The result of one expression; the error is empty on success. */
  private record Expansion(String text, String error) {}

  Interpolation(Function<String, Optional<String>> environment, UnsetVariable.Handler unset) {
    this.environment = environment;
    this.unset = unset;
  }

  /** Substitutes the variables in all values of a file. */
  Mapping apply(Mapping top) throws ComposeException {
    return (Mapping) value(top, KeyPath.ROOT);
  }

  private ComposeValue value(ComposeValue value, KeyPath path) throws ComposeException {
    return switch (value) {
      case Mapping mapping -> {
        Map<String, ComposeValue> entries = new LinkedHashMap<>();
        for (var entry : mapping.entries().entrySet()) {
          entries.put(entry.getKey(), value(entry.getValue(), path.child(entry.getKey())));
        }
        yield new Mapping(entries, mapping.place());
      }
      case Sequence sequence -> {
        List<ComposeValue> items = new ArrayList<>();
        for (ComposeValue item : sequence.items()) {
          items.add(value(item, path.item()));
        }
        yield new Sequence(items, sequence.place());
      }
      case Scalar scalar -> {
        String text = substitute(scalar, path);
        yield text.equals(scalar.text()) ? scalar : TypeCasts.cast(text, path, scalar.place());
      }
    };
  }

  private String substitute(Scalar scalar, KeyPath path) throws ComposeException {
    Matcher dollar = DOLLAR.matcher(scalar.text());
    var result = new StringBuilder();
    String error = "";
    while (dollar.find()) {
      String text = "$";
      if (dollar.group(1) == null) {
        String expression = dollar.group(2) != null ? dollar.group(2) : dollar.group(3);
        Expansion expansion =
            expression == null ? new Expansion("", scalar.text()) : expand(expression);
        text = expansion.text();
        error = expansion.error();
        if (expression != null && isUnset(expression)) {
          var use = new UnsetVariable(expression, path.service(), mayBeText(scalar.text(), dollar));
          text = unset.valueFor(use).orElse("");
        }
      }
      dollar.appendReplacement(result, Matcher.quoteReplacement(text));
    }
    if (!error.isEmpty()) {
      throw new ComposeException(
          scalar.place(),
          "invalid interpolation format for %s: %s; you may need to escape any $ with another $"
              .formatted(path, Json.compact(error)));
    }
    return dollar.appendTail(result).toString();
  }

  private boolean isUnset(String expression) {
    return OPERATORS.stream().noneMatch(expression::contains)
        && environment.apply(expression).isEmpty();
  }

  /** Returns whether a variable has no braces, and a small letter or a word before its dollar. */
  private static boolean mayBeText(String text, Matcher dollar) {
    String name = dollar.group(2);
    boolean inWord =
        dollar.start() > 0 && Character.isLetterOrDigit(text.charAt(dollar.start() - 1));
    return name != null && (inWord || name.chars().anyMatch(Character::isLowerCase));
  }

  private Expansion expand(String expression) {
    String operator = OPERATORS.stream().filter(expression::contains).findFirst().orElse("");
    int end = operator.isEmpty() ? expression.length() : expression.indexOf(operator);
    String name = expression.substring(0, end);
    String operand = expression.substring(end + operator.length());
    Optional<String> value =
        environment.apply(name).filter(text -> !text.isEmpty() || !operator.startsWith(":"));
    return value.isEmpty() && operator.endsWith("?")
        ? new Expansion("", "required variable " + name + " is missing a value: " + operand)
        : new Expansion(value.orElse(operand), "");
  }
}
