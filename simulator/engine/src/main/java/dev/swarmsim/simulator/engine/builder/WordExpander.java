package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.simulator.base.text.json.Json;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Removes the quotes of a Dockerfile word and substitutes its variables, with the modifiers {@code
 * -}, {@code +} and {@code ?}.
 */
final class WordExpander {
  private static final int MAX_LENGTH = 64 << 10;
  private static final int MAX_DEPTH = 50;
  private static final int END = -1;

  private final String word;
  private final char escape;
  private final Map<String, String> variables;
  private int position;
  private int depth;

  private WordExpander(String word, char escape, Map<String, String> variables) {
    this.word = word;
    this.escape = escape;
    this.variables = variables;
  }

  /** Returns the expansion for the words of one instruction. */
  static UnaryOperator<String> of(Instruction instruction, Map<String, String> variables) {
    return word -> new WordExpander(word, instruction.escape(), variables).until(END);
  }

  /** Returns the content of a here-document of COPY or ADD, in which quotes are ordinary text. */
  static String expand(Heredoc document, Map<String, String> variables) {
    return document.expands()
        ? new WordExpander(document.content(), '\\', variables).document()
        : document.content();
  }

  private String document() {
    var text = new StringBuilder();
    while (peek() != END) {
      if (text.length() > word.length() + MAX_LENGTH) {
        throw error("its variables exceed 64 KiB, swarmsim's limit");
      }
      char next = word.charAt(position++);
      text.append(next == '"' || next == '\'' ? String.valueOf(next) : part(next, END));
    }
    return text.toString();
  }

  private int peek() {
    return position < word.length() ? word.charAt(position) : END;
  }

  private boolean skip(int expected) {
    boolean found = peek() == expected;
    position += found ? 1 : 0;
    return found;
  }

  private String until(int stop) {
    depth++;
    var text = new StringBuilder();
    while (!skip(stop)) {
      if (peek() == END) {
        throw error(
            stop == '}'
                ? "syntax error: missing '}'"
                : "unexpected end of statement while looking for matching "
                    + (stop == '"' ? "double" : "single")
                    + "-quote");
      }
      if (depth > MAX_DEPTH || text.length() > MAX_LENGTH) {
        throw error("it exceeds 64 KiB or 50 levels of nesting, swarmsim's limits");
      }
      text.append(part(word.charAt(position++), stop));
    }
    depth--;
    return text.toString();
  }

  private String part(char next, int enclosing) {
    if (enclosing == '\'') {
      return String.valueOf(next);
    }
    if (next == '$') {
      return variable();
    }
    boolean quoted = enclosing == '"';
    if (next == escape && (!quoted || peek() == '"' || peek() == '$' || peek() == escape)) {
      return peek() == END ? "" : String.valueOf(word.charAt(position++));
    }
    return !quoted && (next == '"' || next == '\'') ? until(next) : String.valueOf(next);
  }

  private String variable() {
    boolean braces = skip('{');
    int start = position;
    while (peek() == '_' || Character.isLetterOrDigit(peek())) {
      position++;
    }
    String name = word.substring(start, position);
    String value = variables.getOrDefault(name, "");
    if (!braces) {
      return name.isEmpty() ? "$" : value;
    }
    if (name.isEmpty()) {
      throw error("syntax error: bad substitution");
    }
    if (skip('}')) {
      return value;
    }
    boolean set = skip(':') ? !value.isEmpty() : variables.containsKey(name);
    int modifier = peek();
    position++;
    String operand = until('}');
    return switch (modifier) {
      case '-' -> set ? value : operand;
      case '+' -> set ? operand : "";
      case '?' -> {
        if (!set) {
          throw error(name + ": " + (operand.isEmpty() ? "is not allowed to be unset" : operand));
        }
        yield value;
      }
      default -> throw error("unsupported modifier (" + (char) modifier + ") in substitution");
    };
  }

  private BuildException error(String cause) {
    return new BuildException("failed to process " + Json.compact(word) + ": " + cause);
  }
}
