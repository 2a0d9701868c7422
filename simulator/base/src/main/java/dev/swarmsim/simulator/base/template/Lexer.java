package dev.swarmsim.simulator.base.template;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a template action into tokens. */
final class Lexer {
  private static final Pattern TOKEN =
      Pattern.compile(
          """
          (?<blank>\\s+)|(?<field>\\.[\\p{L}_][\\p{L}\\d_]*)\
          |(?<number>[+-]?(?:\\d+(?:\\.\\d*)?|\\.\\d+)(?![\\p{L}_]))|(?<dot>\\.)\
          |(?<variable>\\$[\\p{L}\\d_]*)|(?<word>[\\p{L}_][\\p{L}\\d_]*)\
          |(?<text>"(?:[^"\\\\\\n]|\\\\.)*+")|(?<raw>`[^`]*`)|(?<char>'(?:[^'\\\\]|\\\\.)')\
          |(?<sign>:=|[()|,=])\
          """);

  private Lexer() {}

  /**
   * Returns the tokens between two offsets, followed by an end token.
   *
   * @throws TemplateException on an invalid token
   */
  static List<TemplateToken> tokens(String source, int from, int to) {
    List<TemplateToken> tokens = new ArrayList<>();
    Matcher matcher = TOKEN.matcher(source);
    int at = from;
    while (at < to) {
      if (!matcher.region(at, to).lookingAt()) {
        throw TemplateException.of(line(source, at) + ": " + errorMessage(source, at));
      }
      tokens.add(token(matcher, at));
      at = matcher.end();
    }
    tokens.add(new TemplateToken(TemplateToken.Kind.END, "", null, to));
    return tokens;
  }

  /** Returns the line number of an offset, starting at 1. */
  static int line(String source, int at) {
    return 1 + (int) source.substring(0, at).chars().filter(next -> next == '\n').count();
  }

  private static String errorMessage(String source, int at) {
    char next = source.charAt(at);
    if (Character.isDigit(next)) {
      return "bad number syntax: \"" + source.substring(at).replaceAll("(?s)[^\\w.].*", "") + '"';
    }
    return switch (next) {
      case '"' -> "unterminated quoted string";
      case '`' -> "unterminated raw quoted string";
      case '\'' -> "unterminated character constant";
      default -> "unexpected U+%04X '%s' in command".formatted((int) next, next);
    };
  }

  private static TemplateToken token(Matcher matcher, int at) {
    String text = matcher.group();
    if (matcher.group("blank") != null) {
      return new TemplateToken(TemplateToken.Kind.BLANK, text, null, at);
    }
    if (matcher.group("field") != null) {
      return new TemplateToken(TemplateToken.Kind.FIELD, text, null, at);
    }
    if (matcher.group("dot") != null) {
      return new TemplateToken(TemplateToken.Kind.DOT, text, null, at);
    }
    if (matcher.group("variable") != null) {
      return new TemplateToken(TemplateToken.Kind.VARIABLE, text, null, at);
    }
    if (matcher.group("word") != null) {
      return new TemplateToken(TemplateToken.Kind.WORD, text, null, at);
    }
    if (matcher.group("sign") != null) {
      return new TemplateToken(TemplateToken.Kind.SIGN, text, null, at);
    }
    return new TemplateToken(TemplateToken.Kind.LITERAL, text, value(matcher, text), at);
  }

  private static Object value(Matcher matcher, String text) {
    if (matcher.group("number") != null) {
      return text.contains(".") ? new BigDecimal(text) : (Object) Long.valueOf(text);
    }
    String inner = text.substring(1, text.length() - 1);
    if (matcher.group("raw") != null) {
      return inner;
    }
    String plain;
    try {
      plain = inner.translateEscapes();
    } catch (IllegalArgumentException malformed) {
      throw TemplateException.of("1: invalid syntax");
    }
    return matcher.group("char") == null ? plain : (Object) (long) plain.codePointAt(0);
  }
}
