package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.template.TemplateOperand.Call;
import dev.swarmsim.simulator.base.template.TemplateOperand.Pipeline;
import dev.swarmsim.simulator.base.template.TemplateOperand.Place;
import dev.swarmsim.simulator.base.template.TemplateToken.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses one action, the text between a pair of double braces. */
final class TemplateActionParser {
  private static final int MAX_NESTING = 100;

  private final String source;
  private final List<TemplateToken> tokens;
  private final Set<String> functions;
  private int next;
  private int nesting;

  TemplateActionParser(String source, int from, int to, Set<String> functions) {
    this.source = source;
    this.functions = functions;
    this.tokens = Lexer.tokens(source, from, to);
    skipBlanks();
  }

  /** Returns the next token if it is an identifier, otherwise an empty string. */
  String word() {
    return token().kind() == Kind.WORD ? token().text() : "";
  }

  void skipWord() {
    next++;
    skipBlanks();
  }

  void end() {
    if (token().kind() != Kind.END) {
      throw fail("unexpected <" + token().text() + "> in end");
    }
  }

  /** Rejects blocks or parentheses that nest too deeply for the stack. */
  void requireNesting(int levels) {
    if (levels > MAX_NESTING) {
      throw fail("exceeded swarmsim's limit of " + MAX_NESTING + " nested levels");
    }
  }

  TemplateException fail(String message) {
    return TemplateException.of(Lexer.line(source, token().at()) + ": " + message);
  }

  /**
   * Parses a pipeline up to the end of the action.
   *
   * @param where the enclosing construct, for error messages
   */
  Pipeline pipeline(String where) {
    Pipeline pipeline = variablesAndCalls(where);
    end();
    return pipeline;
  }

  private Pipeline variablesAndCalls(String where) {
    int begin = next;
    List<String> variables = new ArrayList<>();
    while (token().kind() == Kind.VARIABLE) {
      variables.add(token().text());
      skipWord();
      if (token().is(":=") || token().is("=")) {
        boolean declares = token().is(":=");
        skipWord();
        return new Pipeline(List.copyOf(variables), declares, calls(where));
      }
      if (!token().is(",")) {
        break;
      }
      skipWord();
    }
    next = begin;
    return new Pipeline(List.of(), false, calls(where));
  }

  private List<Call> calls(String where) {
    List<Call> calls = new ArrayList<>();
    while (true) {
      List<TemplateOperand> terms = new ArrayList<>();
      while (token().kind() != Kind.END && !token().is("|") && !token().is(")")) {
        terms.add(term());
        skipBlanks();
      }
      if (terms.isEmpty()) {
        throw fail("missing value for " + where);
      }
      calls.add(new Call(List.copyOf(terms)));
      if (!token().is("|")) {
        return List.copyOf(calls);
      }
      skipWord();
    }
  }

  private TemplateOperand term() {
    int begin = next;
    TemplateOperand base = base();
    List<String> names = new ArrayList<>();
    int first = next;
    while (token().kind() == Kind.FIELD) {
      names.add(token().text().substring(1));
      next++;
    }
    if (names.isEmpty()) {
      return base;
    }
    // Go reports the position of the second name if there are several.
    int reported = names.size() > 1 && first == begin ? first + 1 : first;
    return new TemplateOperand.Path(
        base, List.copyOf(names), place(begin, tokens.get(reported).at()));
  }

  private TemplateOperand base() {
    TemplateToken token = token();
    int begin = next;
    if (token.kind() == Kind.FIELD) {
      return new TemplateOperand.Dot();
    }
    next++;
    return switch (token.kind()) {
      case DOT -> new TemplateOperand.Dot();
      case VARIABLE -> new TemplateOperand.Variable(token.text());
      case LITERAL -> new TemplateOperand.Literal(token.value());
      case WORD -> named(token, begin);
      case SIGN -> nested(token);
      case FIELD, BLANK, END -> throw fail("unexpected <" + token.text() + "> in operand");
    };
  }

  private TemplateOperand named(TemplateToken token, int begin) {
    return switch (token.text()) {
      case "true" -> new TemplateOperand.Literal(true);
      case "false" -> new TemplateOperand.Literal(false);
      case "nil" -> new TemplateOperand.Literal(null);
      default -> {
        if (!functions.contains(token.text())) {
          throw fail("function \"" + token.text() + "\" not defined");
        }
        yield new TemplateOperand.Named(token.text(), place(begin, token.at()));
      }
    };
  }

  private TemplateOperand nested(TemplateToken token) {
    if (!token.is("(")) {
      throw fail("unexpected <" + token.text() + "> in operand");
    }
    skipBlanks();
    requireNesting(++nesting);
    Pipeline inner = variablesAndCalls("parenthesized pipeline");
    nesting--;
    if (!token().is(")")) {
      throw fail("unclosed left paren");
    }
    next++;
    return new TemplateOperand.Nested(inner);
  }

  private Place place(int begin, int column) {
    int line = Lexer.line(source, column);
    int lineStart = source.lastIndexOf('\n', column) + 1;
    return new Place(
        line, column - lineStart, source.substring(tokens.get(begin).at(), token().at()));
  }

  private TemplateToken token() {
    return tokens.get(next);
  }

  private void skipBlanks() {
    while (token().kind() == Kind.BLANK) {
      next++;
    }
  }
}
