package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates {@code $((…))}: integers, variable names and C's operators. */
final class Arithmetic {
  private static final Pattern TOKEN =
      Pattern.compile("\\s*(\\d{1,18}|[A-Za-z_]\\w*|<=|>=|==|!=|&&|\\|\\||[-+*/%()<>!])");

  /** Binary operators, lowest precedence first. */
  private static final String[][] LEVELS = {
    {"||"}, {"&&"}, {"==", "!="}, {"<=", ">=", "<", ">"}, {"+", "-"}, {"*", "/", "%"}
  };

  private final Function<String, Optional<String>> variables;
  private final String text;
  private int at;
  private int depth;

  private Arithmetic(String text, Function<String, Optional<String>> variables) {
    this.text = text;
    this.variables = variables;
  }

  /**
   * Evaluates an expression.
   *
   * @throws IllegalArgumentException if it is malformed or divides by zero
   */
  static long value(String text, Function<String, Optional<String>> variables) {
    var arithmetic = new Arithmetic(text, variables);
    long value = arithmetic.level(0);
    // The operators ++ and -- would read as two signs.
    if (!arithmetic.peek().isEmpty() || text.matches("(?s).*(\\+\\+|--)\\s*[A-Za-z_].*")) {
      throw new IllegalArgumentException("not understood: " + text);
    }
    return value;
  }

  private String peek() {
    Matcher token = TOKEN.matcher(text).region(at, text.length());
    if (token.lookingAt()) {
      return token.group(1);
    }
    if (!text.substring(at).isBlank()) {
      throw new IllegalArgumentException("not understood: " + text);
    }
    return "";
  }

  private String next() {
    String token = peek();
    Matcher matcher = TOKEN.matcher(text).region(at, text.length());
    at = matcher.lookingAt() ? matcher.end() : text.length();
    return token;
  }

  private long level(int level) {
    if (level == LEVELS.length) {
      return single();
    }
    long left = level(level + 1);
    while (List.of(LEVELS[level]).contains(peek())) {
      LongBinaryOperator operator = operator(next());
      left = operator.applyAsLong(left, level(level + 1));
    }
    return left;
  }

  private static LongBinaryOperator operator(String symbol) {
    return switch (symbol) {
      case "||" -> (a, b) -> a != 0 || b != 0 ? 1 : 0;
      case "&&" -> (a, b) -> a != 0 && b != 0 ? 1 : 0;
      case "==" -> (a, b) -> a == b ? 1 : 0;
      case "!=" -> (a, b) -> a != b ? 1 : 0;
      case "<=" -> (a, b) -> a <= b ? 1 : 0;
      case ">=" -> (a, b) -> a >= b ? 1 : 0;
      case "<" -> (a, b) -> a < b ? 1 : 0;
      case ">" -> (a, b) -> a > b ? 1 : 0;
      case "+" -> (a, b) -> a + b;
      case "-" -> (a, b) -> a - b;
      case "*" -> (a, b) -> a * b;
      case "/" -> (a, b) -> a / divisor(b);
      default -> (a, b) -> a % divisor(b);
    };
  }

  private static long divisor(long value) {
    if (value == 0) {
      throw new IllegalArgumentException("divided by zero");
    }
    return value;
  }

  private long single() {
    if (++depth > WordReader.MAX_NESTING) {
      throw new IllegalArgumentException(ShellLine.TOO_DEEP);
    }
    long value = operand();
    depth--;
    return value;
  }

  private long operand() {
    String token = next();
    return switch (token) {
      case "-" -> -single();
      case "+" -> single();
      case "!" -> single() == 0 ? 1 : 0;
      case "(" -> {
        long value = level(0);
        if (!next().equals(")")) {
          throw new IllegalArgumentException("unclosed parenthesis in arithmetic: " + text);
        }
        yield value;
      }
      default -> number(token);
    };
  }

  private long number(String token) {
    if (token.matches("\\d+")) {
      return Long.parseLong(token, token.startsWith("0") ? 8 : 10);
    }
    if (!token.matches("[A-Za-z_]\\w*")) {
      throw new IllegalArgumentException("not understood: " + text);
    }
    String value = variables.apply(token).orElse("");
    return value.isEmpty() ? 0 : Arithmetic.value(value, _ -> Optional.empty());
  }
}
