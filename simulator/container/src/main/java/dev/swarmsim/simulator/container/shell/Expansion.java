package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Word expansion: substitutes variables, arithmetic and commands, splits unquoted results into
 * fields, and replaces patterns by paths. A substitution may take time.
 */
final class Expansion {
  /** The value of a part. */
  private record Piece(String text, boolean quoted, boolean splits) {
    String pattern() {
      return quoted ? Wildcard.quote(text) : text;
    }
  }

  private final Shell shell;
  private final Parameters parameters;

  Expansion(Shell shell) {
    this.shell = shell;
    this.parameters = new Parameters(shell);
  }

  /** Expands a word and passes on its fields. */
  ControlFlow expand(Word word, Consumer<List<String>> fields) {
    List<Word> words = shell.isBash() ? Braces.expand(word) : List.of(word);
    return shell.continuation().repeat(0, words.size(), i -> expandOne(words.get(i), fields));
  }

  private ControlFlow expandOne(Word word, Consumer<List<String>> fields) {
    if (word.parts().size() == 1) {
      Word.Part part = word.parts().getFirst();
      if (part instanceof Word.Literal literal && literal.quoted()) {
        fields.accept(List.of(literal.text()));
        return ControlFlow.NEXT;
      } else if (part.equals(new Word.Variable("@", "", List.of(), true))) {
        fields.accept(shell.scope().arguments());
        return ControlFlow.NEXT;
      }
    }
    return pieces(word, pieces -> fields.accept(fields(pieces)));
  }

  /** Expands a word without splitting it, as in an assignment. */
  ControlFlow expandWhole(Word word, Consumer<String> text) {
    return pieces(word, pieces -> text.accept(joined(pieces, Piece::text)));
  }

  private static String joined(List<Piece> pieces, Function<Piece, String> text) {
    return pieces.stream().map(text).collect(Collectors.joining());
  }

  private ControlFlow pieces(Word word, Consumer<List<Piece>> expanded) {
    var pieces = new ArrayList<Piece>();
    List<Word.Part> parts = word.parts();
    return then(
        shell.continuation().repeat(0, parts.size(), i -> expand(parts.get(i), pieces)),
        () -> expanded.accept(pieces));
  }

  private ControlFlow then(ControlFlow first, Runnable rest) {
    return shell
        .continuation()
        .ifNext(
            first,
            () -> {
              rest.run();
              return ControlFlow.NEXT;
            });
  }

  private ControlFlow expand(Word.Part part, List<Piece> pieces) {
    Consumer<String> result =
        text -> pieces.add(new Piece(shell.work().counted(text), part.quoted(), !part.quoted()));
    return switch (part) {
      case Word.Literal literal -> {
        pieces.add(new Piece(literal.text(), literal.quoted(), false));
        yield ControlFlow.NEXT;
      }
      case Word.Calculation calculation ->
          expandWhole(
              calculation.text(),
              text ->
                  result.accept(Long.toString(Arithmetic.value(text, parameters::inArithmetic))));
      case Word.Substitution substitution -> substitute(substitution.script(), result);
      case Word.Variable variable ->
          Parameters.selects(variable.operator())
              ? select(variable, result, pieces)
              : change(variable, result);
    };
  }

  private ControlFlow select(Word.Variable variable, Consumer<String> result, List<Piece> pieces) {
    String operator = variable.operator();
    Optional<String> value =
        parameters.value(variable).filter(text -> !text.isEmpty() || !operator.startsWith(":"));
    Word operand = variable.operands().getFirst();
    if (value.isPresent() != operator.endsWith("+")) {
      result.accept(value.orElse(""));
      return ControlFlow.NEXT;
    } else if (operator.endsWith("?")) {
      return shell
          .continuation()
          .ifNext(
              expandWhole(operand, text -> unset(variable.name(), text)), () -> ControlFlow.EXIT);
    } else if (operator.endsWith("=")) {
      return expandWhole(operand, result.andThen(text -> shell.scope().set(variable.name(), text)));
    }
    result.accept("");
    return pieces(
        operand,
        inner -> {
          for (Piece piece : inner) {
            boolean quoted = piece.quoted() || variable.quoted();
            pieces.add(new Piece(piece.text(), quoted, !quoted));
          }
        });
  }

  private void unset(String name, String message) {
    String usual = shell.isBash() ? "parameter null or not set" : "parameter not set or null";
    shell.printError(
        "%s: %s: %s\n".formatted(shell.name(), name, message.isEmpty() ? usual : message));
    shell.ended(shell.isBash() ? 1 : Shell.USAGE_ERROR);
  }

  private ControlFlow change(Word.Variable variable, Consumer<String> result) {
    Optional<String> value = parameters.value(variable);
    // The image may set the variable, so only a typed script in a known one ends here.
    if (value.isEmpty()
        && shell.scope().has(ShellScope.Option.NOUNSET)
        && (shell.isTyped() || shell.toolset() == Toolset.BUSYBOX)) {
      ToolOptions.require(
          shell.assuming().rule().knowsVariables(), "set -u for the variables of this image");
      unset(variable.name(), shell.isBash() ? "unbound variable" : "parameter not set");
      return ControlFlow.EXIT;
    }
    var operands = new ArrayList<String>();
    return then(
        shell
            .continuation()
            .repeat(
                0,
                variable.operands().size(),
                i ->
                    pieces(
                        variable.operands().get(i),
                        inner ->
                            operands.add(joined(inner, i == 0 ? Piece::pattern : Piece::text)))),
        () -> result.accept(parameters.changed(value.orElse(""), variable.operator(), operands)));
  }

  private ControlFlow substitute(Script script, Consumer<String> value) {
    var text = new StringBuilder();
    Supplier<ControlFlow> subshell =
        () ->
            shell
                .scope()
                .subshell(() -> {
                  if (shell.isBash()) {
                    // Unlike BusyBox, bash does not pass set -e on to a substitution.
                    shell.scope().set(ShellScope.Option.ERREXIT, false);
                  }
                  return shell.run(script);
                });
    return then(
        shell.outputs().capture(text, () -> shell.assuming().observed(subshell)),
        () -> {
          ToolOptions.require(
              FileContent.isText(text.toString()), "a substitution whose output is no text");
          while (!text.isEmpty() && text.charAt(text.length() - 1) == '\n') {
            text.setLength(text.length() - 1);
          }
          value.accept(text.toString());
        });
  }

  /** Splits the pieces of a word at the characters of {@code IFS}. */
  private List<String> fields(List<Piece> pieces) {
    String separators = shell.scope().separators();
    var fields = new ArrayList<String>();
    var field = new ArrayList<Piece>();
    boolean afterBlank = false;
    for (Piece piece : pieces) {
      String text = piece.text();
      int from = 0;
      for (int i = 0; piece.splits() && i < text.length(); i++) {
        if (separators.indexOf(text.charAt(i)) < 0) {
          continue;
        } else if (i > from) {
          field.add(new Piece(text.substring(from, i), false, false));
        }
        from = i + 1;
        // Blanks only separate. Any other separator ends a field, even an empty one.
        boolean blank = Character.isWhitespace(text.charAt(i));
        boolean ends = !field.isEmpty() || (!blank && !afterBlank);
        afterBlank = blank && (afterBlank || ends);
        if (ends) {
          fields.addAll(paths(field));
          field.clear();
        }
      }
      if (from < text.length() || piece.quoted()) {
        field.add(new Piece(text.substring(from), piece.quoted(), false));
      }
    }
    if (!field.isEmpty()) {
      fields.addAll(paths(field));
    }
    return fields;
  }

  /** Returns the paths that a field matches, or else the field. */
  private List<String> paths(List<Piece> field) {
    String text = field.size() == 1 ? field.getFirst().text() : joined(field, Piece::text);
    if (text.indexOf('*') < 0 && text.indexOf('?') < 0 && text.indexOf('[') < 0) {
      return List.of(text);
    }
    String pattern = joined(field, Piece::pattern);
    List<String> paths =
        Wildcard.literal(pattern).isPresent() ? List.of() : Wildcard.paths(pattern, shell.tree());
    return paths.isEmpty() ? List.of(text) : paths;
  }
}
