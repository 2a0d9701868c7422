package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates {@code test} and {@code [ … ]}. */
final class ConditionalExpression {
  private static final Set<String> OF_NUMBERS = Set.of("-eq", "-ne", "-lt", "-le", "-gt", "-ge");

  private ConditionalExpression() {}

  /** Returns the message of bash or BusyBox if a comparison lacks an operand or a number. */
  static Optional<String> error(List<String> words, boolean bash) {
    if (words.size() == 2 && compares(words.getFirst())) {
      return Optional.of(
          bash
              ? words.getFirst() + ": unary operator expected"
              : words.getLast() + ": unknown operand");
    } else if (words.size() == 2
        && compares(words.getLast())
        && !words.getFirst().matches("!|-.")) {
      return Optional.of(
          bash
              ? words.getFirst() + ": unary operator expected"
              : words.getLast() + ": argument expected");
    } else if (words.size() == 3 && OF_NUMBERS.contains(words.get(1))) {
      return Stream.of(words.getFirst(), words.getLast())
          .filter(word -> !word.strip().matches("[-+]?[0-9]+"))
          .findFirst()
          .map(word ->
              bash
                  ? word + ": integer expression expected"
                  : (word.isEmpty() ? "" : word + ": ") + "bad number");
    }
    return Optional.empty();
  }

  private static boolean compares(String word) {
    return OF_NUMBERS.contains(word) || word.matches("[=!]?=");
  }

  /**
   * Returns whether the expression is true.
   *
   * @param files the files of the process
   * @throws IllegalArgumentException if the expression is unsupported
   */
  static boolean holds(List<String> words, FileTree files) {
    if (words.isEmpty()) {
      return false;
    }
    if (words.size() > 1 && words.size() <= 4 && words.getFirst().equals("!")) {
      return !holds(words.subList(1, words.size()), files);
    }
    return switch (words.size()) {
      case 1 -> !words.getFirst().isEmpty();
      case 2 -> one(words.get(0), words.get(1), files);
      case 3 -> two(words.get(0), words.get(1), words.get(2));
      default -> throw new IllegalArgumentException("not understood: test " + words);
    };
  }

  private static boolean one(String operator, String operand, FileTree files) {
    if (operator.matches("-[defrs]") && files.guessesAbsent(operand)) {
      return false;
    }
    return switch (operator) {
      case "-n" -> !operand.isEmpty();
      case "-z" -> operand.isEmpty();
      case "-e", "-r" -> files.exists(operand);
      case "-f" -> files.isFile(operand);
      case "-s" -> files.text(operand).map(text -> !text.isEmpty()).orElse(files.exists(operand));
      case "-d" -> files.isDirectory(operand);
      default -> throw new IllegalArgumentException("not understood: test " + operator);
    };
  }

  private static boolean two(String left, String operator, String right) {
    return switch (operator) {
      case "=", "==" -> left.equals(right);
      case "!=" -> !left.equals(right);
      case "-eq" -> number(left) == number(right);
      case "-ne" -> number(left) != number(right);
      case "-lt" -> number(left) < number(right);
      case "-le" -> number(left) <= number(right);
      case "-gt" -> number(left) > number(right);
      case "-ge" -> number(left) >= number(right);
      default -> throw new IllegalArgumentException("not understood: test " + operator);
    };
  }

  private static long number(String word) {
    String digits = word.strip();
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException notANumber) {
      throw new IllegalArgumentException("For input string: \"%s\"".formatted(digits), notANumber);
    }
  }
}
