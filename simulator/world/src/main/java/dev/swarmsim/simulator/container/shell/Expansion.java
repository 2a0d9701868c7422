package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.phrase.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Word expansion: substitutes variables, arithmetic and commands, and splits unquoted results at
 * whitespace.
 */
final class Expansion {
  private final Shell shell;

  Expansion(Shell shell) {
    this.shell = shell;
  }

  /** Expands a word into a single string. */
  String text(Word word) {
    return String.join(" ", fields(word));
  }

  /** Expands a word and splits it into fields. */
  List<String> fields(Word word) {
    List<String> fields = new ArrayList<>();
    var field = new StringBuilder();
    boolean there = false;
    for (Word.Part part : word.parts()) {
      String value = value(part);
      if (!splits(part)) {
        field.append(value);
        there = true;
        continue;
      }
      String[] pieces = value.strip().split("\\s+", -1);
      for (int i = 0; i < pieces.length; i++) {
        if (i > 0) {
          fields.add(field.toString());
          field.setLength(0);
        }
        field.append(pieces[i]);
        there |= !pieces[i].isEmpty();
      }
    }
    if (there) {
      fields.add(field.toString());
    }
    return fields;
  }

  private static boolean splits(Word.Part part) {
    return switch (part) {
      case Word.Literal literal -> false;
      case Word.Calculation calculation -> false;
      case Word.Variable variable -> !variable.quoted();
      case Word.Substitution result -> !result.quoted();
    };
  }

  private String value(Word.Part part) {
    return switch (part) {
      case Word.Literal literal -> literal.text();
      case Word.Calculation calculation ->
          Long.toString(Arithmetic.value(text(calculation.text()), shell.variables()));
      case Word.Variable variable -> variable(variable);
      case Word.Substitution result -> result(result.script());
    };
  }

  private String variable(Word.Variable variable) {
    String value =
        switch (variable.name()) {
          case "?" -> Integer.toString(shell.status());
          case "$" -> Integer.toString(shell.context().pid());
          default -> shell.variables().getOrDefault(variable.name(), "");
        };
    return value.isEmpty() && variable.fallback().isPresent()
        ? text(variable.fallback().get())
        : value;
  }

  private String result(Script script) {
    Optional<String> text = shell.outputs().capture(() -> shell.run(script).finished());
    if (text.isEmpty()) {
      shell.preventResume();
    }
    return text.orElseThrow(() -> new IllegalArgumentException(Phrase.SHELL_SUBSTITUTION.with()))
        .stripTrailing();
  }
}
