package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.wording.Phrase;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Word expansion: substitutes variables, arithmetic and commands, and splits unquoted results at
 * whitespace.
 */
final class Expansion {
  /** {@code "$@"}, which gives a field for each argument. */
  private static final Word ALL_ARGUMENTS = new WordReader("\"$@\"").word();

  private final Shell shell;

  Expansion(Shell shell) {
    this.shell = shell;
  }

  /** Expands a word and passes on its fields. Its command substitutions may take time. */
  ControlFlow expand(Word word, Consumer<List<String>> fields) {
    if (word.parts().size() == 1 && word.parts().getFirst() instanceof Word.Literal literal) {
      fields.accept(List.of(literal.text()));
      return ControlFlow.NEXT;
    }
    return values(word, values -> fields.accept(fields(word, values)));
  }

  /** Expands a word without splitting it, as in an assignment. */
  ControlFlow expandWhole(Word word, Consumer<String> text) {
    return values(word, values -> text.accept(String.join("", values)));
  }

  private ControlFlow values(Word word, Consumer<List<String>> expanded) {
    var values = new ArrayList<String>();
    return shell
        .continuation()
        .ifNext(
            shell
                .continuation()
                .repeat(0, word.parts().size(), i -> expand(word.parts().get(i), values)),
            () -> {
              expanded.accept(values);
              return ControlFlow.NEXT;
            });
  }

  private ControlFlow expand(Word.Part part, List<String> values) {
    if (part instanceof Word.Substitution substitution) {
      return substitute(substitution.script(), values::add);
    }
    values.add(value(part));
    return ControlFlow.NEXT;
  }

  private ControlFlow substitute(Script script, Consumer<String> value) {
    var text = new StringBuilder();
    return shell
        .continuation()
        .ifNext(
            shell
                .outputs()
                .capture(
                    text,
                    () ->
                        shell
                            .assuming()
                            .observed(() -> shell.scope().subshell(() -> shell.run(script)))),
            () -> {
              value.accept(text.toString().stripTrailing());
              return ControlFlow.NEXT;
            });
  }

  /** Expands a word into a single string. */
  String text(Word word) {
    return String.join(" ", fields(word, word.parts().stream().map(this::value).toList()));
  }

  /** Joins the values of a word's parts and splits them into fields. */
  private List<String> fields(Word word, List<String> values) {
    if (word.equals(ALL_ARGUMENTS)) {
      return shell.scope().arguments();
    }
    Iterator<String> remaining = values.iterator();
    List<String> fields = new ArrayList<>();
    var field = new StringBuilder();
    boolean there = false;
    for (Word.Part part : word.parts()) {
      String value = remaining.next();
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
          Long.toString(Arithmetic.value(text(calculation.text()), shell.scope().variables()));
      case Word.Variable variable -> shell.clock().counted(variable(variable));
      case Word.Substitution result -> result(result.script());
    };
  }

  private String variable(Word.Variable variable) {
    String value =
        switch (variable.name()) {
          case "?" -> {
            shell.assuming().readStatus();
            yield Integer.toString(shell.status());
          }
          case "!" -> shell.clock().lastJob() == 0 ? "" : Integer.toString(shell.clock().lastJob());
          case "$" -> Integer.toString(shell.context().pid());
          case "@", "*" -> String.join(" ", shell.scope().arguments());
          case "#" -> Integer.toString(shell.scope().arguments().size());
          case "1", "2", "3", "4", "5", "6", "7", "8", "9" ->
              shell.scope().arguments().stream()
                  .skip(Long.parseLong(variable.name()) - 1)
                  .findFirst()
                  .orElse("");
          default -> {
            shell.assuming().readVariable(variable.name(), variable.fallback().isPresent());
            yield shell.scope().variables().getOrDefault(variable.name(), "");
          }
        };
    return value.isEmpty() && variable.fallback().isPresent()
        ? text(variable.fallback().get())
        : value;
  }

  /** Runs a substitution in arithmetic, a default value or a file name, which cannot be resumed. */
  private String result(Script script) {
    var text = new StringBuilder();
    ControlFlow flow = substitute(script, text::append);
    if (flow == ControlFlow.SUSPENDED) {
      shell.continuation().preventResume();
      throw new SuspendedException();
    }
    if (flow == ControlFlow.UNKNOWN) {
      throw new IllegalArgumentException(Phrase.SHELL_SUBSTITUTION.with());
    }
    return text.toString();
  }

  /** Ends a command whose substitution has not finished yet, or that handles too much text. */
  static final class SuspendedException extends RuntimeException {
    SuspendedException() {
      super(null, null, false, false);
    }
  }
}
