package dev.swarmsim.simulator.scenario.expression;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.scenario.expression.Expression.Junction;
import dev.swarmsim.simulator.scenario.expression.Expression.Relation;
import java.util.ArrayList;
import java.util.List;

/**
 * Recursive-descent parser for conditions. Precedence from lowest to highest: {@code or}, {@code
 * and}, {@code not}, comparisons and {@code exists}, {@code +} and {@code -}, parentheses.
 */
public final class ExpressionParser {
  private static final int MAX_LENGTH = 2_000;
  private static final int MAX_DEPTH = 40;

  private final TokenStream tokens;
  private final Vocabulary vocabulary;
  private final FactParser facts;
  private int depth;

  private ExpressionParser(TokenStream tokens, Vocabulary vocabulary) {
    this.tokens = tokens;
    this.vocabulary = vocabulary;
    this.facts = new FactParser(tokens, vocabulary);
  }

  /**
   * Parses a condition.
   *
   * @param text at most 2,000 characters
   * @throws ExpressionException if it is not a boolean expression or uses an unknown name
   */
  public static Condition parse(String text, Vocabulary vocabulary) throws ExpressionException {
    ExpressionParser parser = open(text, vocabulary);
    return new Condition(text, parser.atEnd(parser.requireBoolean(parser.anyOf())));
  }

  /** Like {@link #parse}, for an expression of any type, such as {@code leader}. */
  public static Expression parseValue(String text, Vocabulary vocabulary)
      throws ExpressionException {
    ExpressionParser parser = open(text, vocabulary);
    return parser.atEnd(parser.anyOf());
  }

  private static ExpressionParser open(String text, Vocabulary vocabulary)
      throws ExpressionException {
    if (text.length() > MAX_LENGTH) {
      throw new ExpressionException(0, 1, "a condition may have at most 2000 characters", "");
    }
    return new ExpressionParser(new TokenStream(ConditionToken.all(text)), vocabulary);
  }

  private Expression atEnd(Expression whole) throws ExpressionException {
    ConditionToken rest = tokens.peek();
    if (rest.kind() != ConditionToken.Kind.END) {
      throw surplus(rest);
    }
    return whole;
  }

  private Expression anyOf() throws ExpressionException {
    Expression left = allOf();
    while (tokens.takeIf("or")) {
      left = new Expression.Both(requireBoolean(left), Junction.OR, requireBoolean(allOf()));
    }
    return left;
  }

  private Expression allOf() throws ExpressionException {
    Expression left = negation();
    while (tokens.takeIf("and")) {
      left = new Expression.Both(requireBoolean(left), Junction.AND, requireBoolean(negation()));
    }
    return left;
  }

  private Expression negation() throws ExpressionException {
    ConditionToken first = tokens.peek();
    if (!first.is("not")) {
      return comparison();
    }
    deeper(first);
    tokens.take();
    Expression operand = requireBoolean(negation());
    depth--;
    return new Expression.Not(operand, first.offset());
  }

  private Expression comparison() throws ExpressionException {
    ConditionToken first = tokens.peek();
    if (isBareWord(first)) {
      tokens.take();
      ConditionToken sign = tokens.peek();
      Relation relation = relation(sign);
      if (relation == null) {
        throw facts.unknown(first, vocabulary.nodes().contains(first.text()));
      }
      tokens.take();
      Expression right = sum();
      return compare(word(first, right), sign, relation, right);
    }
    Expression left = sum();
    ConditionToken sign = tokens.peek();
    if (tokens.takeIf("exists")) {
      if (left.type() != Type.NODE) {
        throw sign.error("\"exists\" needs a node, as in \"leader exists\"", "");
      }
      return new Expression.Exists(left);
    }
    Relation relation = relation(sign);
    if (relation == null) {
      return left;
    }
    tokens.take();
    ConditionToken second = tokens.peek();
    if (isBareWord(second)) {
      tokens.take();
      return compare(left, sign, relation, word(second, left));
    }
    return compare(left, sign, relation, sum());
  }

  private static Expression compare(
      Expression left, ConditionToken sign, Relation relation, Expression right)
      throws ExpressionException {
    if (left.type() != right.type()) {
      throw sign.error("cannot compare %s with %s".formatted(left.type(), right.type()), "");
    }
    if (relation.ordering() && !left.type().ordered()) {
      throw sign.error(
          "\"%s\" needs numbers or durations, not %s".formatted(sign.text(), left.type()), "");
    }
    return new Expression.Comparison(left, relation, right);
  }

  private Expression word(ConditionToken token, Expression other) throws ExpressionException {
    List<String> words = other.type().words(vocabulary);
    String word = Vocabulary.node(token.text(), words);
    if (words.contains(word)) {
      return new Expression.Constant(new Value.Word(word), other.type(), token.offset());
    }
    if (words.isEmpty()) {
      throw facts.unknown(token, vocabulary.nodes().contains(token.text()));
    }
    throw token.error(
        "\"%s\" is not %s; expected one of %s"
            .formatted(token.text(), other.type(), TokenStream.list(words)),
        Suggestions.nearest(token.text(), words).orElse(""));
  }

  private Expression sum() throws ExpressionException {
    Expression left = primary();
    for (ConditionToken sign = tokens.peek(); sign.is("+") || sign.is("-"); sign = tokens.peek()) {
      tokens.take();
      Expression right = primary();
      if (!left.type().ordered() || left.type() != right.type()) {
        throw sign.error(
            "\"%s\" needs two numbers or two durations, not %s and %s"
                .formatted(sign.text(), left.type(), right.type()),
            "");
      }
      left = new Expression.Sum(left, sign.is("-"), right);
    }
    return left;
  }

  private Expression primary() throws ExpressionException {
    ConditionToken token = tokens.take();
    return switch (token.kind()) {
      case QUANTITY -> quantity(token);
      case WORD -> named(token);
      case SIGN, END -> {
        if (!token.is("(")) {
          throw token.error("expected a fact or a number before " + token, operatorHint(token));
        }
        deeper(token);
        Expression inner = anyOf();
        tokens.expect(")", "to close the parenthesis");
        depth--;
        yield inner;
      }
    };
  }

  private Expression named(ConditionToken token) throws ExpressionException {
    if (token.is("true") || token.is("false")) {
      return new Expression.Constant(new Value.Truth(token.is("true")), Type.TRUTH, token.offset());
    }
    if (!token.is("quorum")) {
      return new Expression.Reading(facts.fact(token), token.offset());
    }
    deeper(token);
    tokens.expect("(", "after quorum, as in quorum(5)");
    Expression voters = sum();
    if (voters.type() != Type.NUMBER) {
      throw token.error("quorum needs a number, as in quorum(5)", "");
    }
    tokens.expect(")", "to close quorum(...)");
    depth--;
    return new Expression.Quorum(voters, token.offset());
  }

  private static Expression quantity(ConditionToken token) throws ExpressionException {
    if (token.text().chars().allMatch(c -> c >= '0' && c <= '9')) {
      if (token.text().length() > 15) {
        throw token.error("a number may have at most 15 digits", "");
      }
      return new Expression.Constant(
          new Value.Count(Long.parseLong(token.text())), Type.NUMBER, token.offset());
    }
    try {
      return new Expression.Constant(
          new Value.Time(Durations.parse(token.text())), Type.DURATION, token.offset());
    } catch (TextException e) {
      throw token.error(e.getMessage(), e.suggestion().orElse(""));
    }
  }

  /** Returns whether a token is a bare word: a node, state, role or typo. */
  private boolean isBareWord(ConditionToken token) {
    return token.kind() == ConditionToken.Kind.WORD
        && (!FactParser.names().contains(token.text()) || isStateOrNode(token.text()))
        && !List.of("quorum", "true", "false", "and", "or", "not", "exists").contains(token.text())
        && !tokens.second().is("(");
  }

  /** Without parentheses, "ready" is a state, and an imported node may be called "updated". */
  private boolean isStateOrNode(String word) {
    return word.equals("ready") || (word.equals("updated") && vocabulary.nodes().contains(word));
  }

  private static Relation relation(ConditionToken token) {
    for (Relation relation : Relation.values()) {
      if (token.is(relation.toString())) {
        return relation;
      }
    }
    return null;
  }

  private static Expression requireBoolean(Expression expression, ConditionToken at)
      throws ExpressionException {
    if (expression.type() != Type.TRUTH) {
      throw new ExpressionException(
          expression.offset(),
          Math.max(1, at.offset() - expression.offset()),
          "this is %s, not a condition; compare it with something".formatted(expression.type()),
          "");
    }
    return expression;
  }

  private Expression requireBoolean(Expression expression) throws ExpressionException {
    ConditionToken next = tokens.peek();
    if (next.is("=")) {
      throw surplus(next);
    }
    return requireBoolean(expression, next);
  }

  private ExpressionException surplus(ConditionToken token) {
    if (relation(token) != null) {
      return token.error("a comparison has two sides; join two of them with \"and\"", "");
    }
    if (token.kind() == ConditionToken.Kind.WORD) {
      var joints = new ArrayList<>(List.of("and", "or", "exists"));
      return token.error(
          "expected \"and\", \"or\" or the end, not " + token,
          Suggestions.nearest(token.text(), joints).orElse(""));
    }
    return token.error("expected \"and\", \"or\" or the end, not " + token, operatorHint(token));
  }

  private static String operatorHint(ConditionToken token) {
    return switch (token.text()) {
      case "=" -> "==";
      case "&&" -> "and";
      case "||" -> "or";
      case "!" -> "not";
      default -> "";
    };
  }

  private void deeper(ConditionToken token) throws ExpressionException {
    if (++depth > MAX_DEPTH) {
      throw token.error("nested more than " + MAX_DEPTH + " deep", "");
    }
  }
}
