package dev.swarmsim.simulator.scenario.expression;

import java.util.List;

/** A cursor over the tokens of a condition; the end token repeats indefinitely. */
final class TokenStream {
  private final List<ConditionToken> tokens;
  private int next;

  TokenStream(List<ConditionToken> tokens) {
    this.tokens = tokens;
  }

  ConditionToken peek() {
    return tokens.get(next);
  }

  /** Returns the token after the next one. */
  ConditionToken second() {
    return tokens.get(Math.min(next + 1, tokens.size() - 1));
  }

  ConditionToken take() {
    ConditionToken token = tokens.get(next);
    next = Math.min(next + 1, tokens.size() - 1);
    return token;
  }

  boolean takeIf(String text) {
    if (!peek().is(text)) {
      return false;
    }
    take();
    return true;
  }

  void expect(String text, String why) throws ExpressionException {
    if (!takeIf(text)) {
      throw peek().error("expected \"%s\" %s, not %s".formatted(text, why, peek()), "");
    }
  }

  /** Joins words for a message, truncating long lists. */
  static String list(List<String> words) {
    return words.size() <= 12
        ? String.join(", ", words)
        : String.join(", ", words.subList(0, 12)) + ", ...";
  }
}
