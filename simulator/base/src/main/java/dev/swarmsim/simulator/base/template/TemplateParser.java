package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.template.TemplateOperand.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses a template into a syntax tree. */
final class TemplateParser {
  private static final String COMMENT = "/*";

  /** A block and the {@code end} or {@code else} that closes it; null at the end of the source. */
  private record Part(List<TemplateNode> pieces, TemplateActionParser closer) {}

  private final String source;
  private final Set<String> functions;
  private int at;
  private int nesting;

  private TemplateParser(String source, Set<String> functions) {
    this.functions = functions;
    this.source = source;
  }

  /**
   * @throws TemplateException on a syntax error
   */
  static List<TemplateNode> read(String source, Set<String> functions) {
    return new TemplateParser(source, functions).pieces(0, false).pieces();
  }

  /**
   * Parses a block.
   *
   * @param depth the number of enclosing {@code range} actions
   * @param inside whether an {@code end} is required
   */
  private Part pieces(int depth, boolean inside) {
    List<TemplateNode> pieces = new ArrayList<>();
    while (true) {
      TemplateActionParser action = textAndAction(pieces);
      if (action == null) {
        if (inside) {
          throw TemplateException.of(Lexer.line(source, source.length()) + ": unexpected EOF");
        }
        return new Part(pieces, null);
      }
      switch (action.word()) {
        case "end", "else" -> {
          if (!inside) {
            throw action.fail("unexpected {{" + action.word() + "}}");
          }
          return new Part(List.copyOf(pieces), action);
        }
        case "if", "with" -> pieces.add(choice(action, depth));
        case "range" -> pieces.add(loop(action, depth));
        case "break", "continue" -> {
          if (depth == 0) {
            throw action.fail("{{" + action.word() + "}} outside {{range}}");
          }
          boolean leaves = action.word().equals("break");
          action.skipWord();
          action.end();
          pieces.add(new TemplateNode.Jump(leaves));
        }
        default -> pieces.add(new TemplateNode.Output(action.pipeline("command")));
      }
    }
  }

  private TemplateNode choice(TemplateActionParser action, int depth) {
    String word = action.word();
    action.skipWord();
    Pipeline condition = action.pipeline(word);
    action.requireNesting(++nesting);
    Part then = pieces(depth, true);
    List<TemplateNode> otherwise = otherwise(then.closer(), depth);
    nesting--;
    return new TemplateNode.Choice(condition, word.equals("with"), then.pieces(), otherwise);
  }

  private TemplateNode loop(TemplateActionParser action, int depth) {
    action.skipWord();
    Pipeline items = action.pipeline("range");
    action.requireNesting(++nesting);
    Part body = pieces(depth + 1, true);
    List<TemplateNode> otherwise = otherwise(body.closer(), depth);
    nesting--;
    return new TemplateNode.Loop(items, body.pieces(), otherwise);
  }

  /**
   * Parses the {@code else} branch. {@code else if} is a nested {@code if} that shares the same
   * {@code end}.
   */
  private List<TemplateNode> otherwise(TemplateActionParser closer, int depth) {
    boolean more = closer.word().equals("else");
    closer.skipWord();
    if (!more) {
      closer.end();
      return List.of();
    }
    if (closer.word().equals("if") || closer.word().equals("with")) {
      return List.of(choice(closer, depth));
    }
    closer.end();
    Part rest = pieces(depth, true);
    if (rest.closer().word().equals("else")) {
      throw rest.closer().fail("expected end; found {{else}}");
    }
    rest.closer().skipWord();
    rest.closer().end();
    return rest.pieces();
  }

  /** Adds the literal text before the next action and returns that action; null at the end. */
  private TemplateActionParser textAndAction(List<TemplateNode> pieces) {
    while (true) {
      int open = source.indexOf("{{", at);
      String text = source.substring(at, open < 0 ? source.length() : open);
      if (open < 0) {
        addText(pieces, text);
        at = source.length();
        return null;
      }
      int from = open + 2;
      if (source.startsWith("-", from) && isBlank(from + 1)) {
        text = text.stripTrailing();
        from++;
      }
      addText(pieces, text);
      int close = close(from);
      boolean trims = source.charAt(close - 1) == '-' && isBlank(close - 2) && close - 1 > from;
      at = close + 2;
      while (trims && isBlank(at)) {
        at++;
      }
      int to = trims ? close - 1 : close;
      if (!source.substring(from, to).strip().startsWith(COMMENT)) {
        return new TemplateActionParser(source, from, to, functions);
      }
    }
  }

  private static void addText(List<TemplateNode> pieces, String text) {
    if (!text.isEmpty()) {
      pieces.add(new TemplateNode.Text(text));
    }
  }

  private boolean isBlank(int index) {
    return index < source.length() && Character.isWhitespace(source.charAt(index));
  }

  /** Returns the offset of the closing braces, skipping quoted text. */
  private int close(int from) {
    char quote = 0;
    for (int i = from; i < source.length(); i++) {
      char next = source.charAt(i);
      if (quote != 0) {
        if (next == '\\' && quote != '`') {
          i++;
        } else if (next == quote) {
          quote = 0;
        }
      } else if (next == '"' || next == '`' || next == '\'') {
        quote = next;
      } else if (source.startsWith("}}", i)) {
        return i;
      }
    }
    throw TemplateException.of(
        Lexer.line(source, from)
            + ": "
            + (quote == 0 ? "unclosed action" : "unterminated quoted string"));
  }
}
