package dev.swarmsim.simulator.scenario.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word, number or operator of a condition.
 *
 * @param offset where it begins in the text, from 0
 */
record ConditionToken(Kind kind, String text, int offset) {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*(?:(?<word>[A-Za-z_][A-Za-z0-9_.-]*)|(?<quantity>[0-9][0-9A-Za-zµ.]*)"
              + "|(?<sign>==|!=|<=|>=|&&|\\|\\||[<>()+\\-=!]))");

  /** A name with slashes, even a malformed one, so that its error can show all of it. */
  private static final Pattern QUALIFIED = Pattern.compile("\\s*([\\w.-]*/[\\w./-]*)");

  enum Kind {
    WORD,
    QUANTITY,
    SIGN,
    END
  }

  static List<ConditionToken> all(String text) throws ExpressionException {
    var tokens = new ArrayList<ConditionToken>();
    String trimmed = text.stripTrailing();
    Matcher matcher = TOKEN.matcher(trimmed);
    int position = 0;
    while (position < trimmed.length()) {
      Matcher qualified = QUALIFIED.matcher(trimmed).region(position, trimmed.length());
      if (expectsWorkload(tokens) && qualified.lookingAt()) {
        tokens.add(new ConditionToken(Kind.WORD, qualified.group(1), qualified.start(1)));
        position = qualified.end();
        continue;
      }
      matcher.region(position, trimmed.length());
      if (!matcher.lookingAt()) {
        FactParser.requireKnownFunctions(tokens);
        int bad = position;
        while (Character.isWhitespace(trimmed.charAt(bad))) {
          bad++;
        }
        String sign = trimmed.substring(bad, trimmed.offsetByCodePoints(bad, 1));
        throw new ExpressionException(
            bad, sign.length(), "\"" + sign + "\" is not allowed in a condition", "");
      }
      for (Kind kind : List.of(Kind.WORD, Kind.QUANTITY, Kind.SIGN)) {
        String group = kind.name().toLowerCase(Locale.ROOT);
        if (matcher.group(group) != null) {
          tokens.add(new ConditionToken(kind, matcher.group(group), matcher.start(group)));
        }
      }
      position = matcher.end();
    }
    tokens.add(new ConditionToken(Kind.END, "", trimmed.length()));
    return tokens;
  }

  private static boolean expectsWorkload(List<ConditionToken> before) {
    return before.size() >= 2
        && before.getLast().is("(")
        && FactParser.WORKLOAD_FUNCTIONS.contains(before.get(before.size() - 2).text());
  }

  boolean is(String expected) {
    return kind != Kind.END && text.equals(expected);
  }

  ExpressionException error(String message, String suggestion) {
    return new ExpressionException(offset, text.length(), message, suggestion);
  }

  @Override
  public String toString() {
    return kind == Kind.END ? "the end" : "\"" + text + "\"";
  }
}
