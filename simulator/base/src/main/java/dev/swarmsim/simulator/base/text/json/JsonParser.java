package dev.swarmsim.simulator.base.text.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses one JSON value. Error messages are those of Go's encoding/json, because API clients see
 * them.
 */
final class JsonParser {
  private static final int SAFE_LONG_DIGITS = 18;

  /** Go allows 10,000 levels, which would overflow the stack of a Java thread. */
  private static final int MAX_DEPTH = 200;

  private static final char END = '\uffff';

  private final String text;
  private final Json.Builder builder;
  private int at;
  private int depth;

  JsonParser(String text, Json.Builder builder) {
    this.text = text;
    this.builder = builder;
  }

  Object value() {
    skipBlanks();
    if (at >= text.length() && depth == 0) {
      throw new JsonException("EOF");
    }
    return switch (peek()) {
      case '{' -> object();
      case '[' -> array();
      case '"' -> builder.text(string());
      case 't' -> literal("true", true);
      case 'f' -> literal("false", false);
      case 'n' -> literal("null", null);
      case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
      default -> throw unexpected("looking for beginning of value");
    };
  }

  /** Rejects trailing text other than whitespace. */
  void end() {
    skipBlanks();
    if (at < text.length()) {
      throw unexpected("after top-level value");
    }
  }

  private Object object() {
    enter();
    var fields = new ArrayList<Object>();
    skipBlanks();
    boolean first = true;
    while (!(first && peek() == '}')) {
      if (peek() != '"') {
        throw unexpected("looking for beginning of object key string");
      }
      fields.add(builder.text(string()));
      skipBlanks();
      expect(':', "after object key");
      fields.add(value());
      first = false;
      skipBlanks();
      if (peek() != ',') {
        break;
      }
      at++;
      skipBlanks();
    }
    expect('}', "after object key:value pair");
    depth--;
    return builder.object(fields);
  }

  private Object array() {
    enter();
    List<Object> items = new ArrayList<>();
    skipBlanks();
    if (peek() != ']') {
      items.add(value());
      skipBlanks();
      while (peek() == ',') {
        at++;
        items.add(value());
        skipBlanks();
      }
    }
    expect(']', "after array element");
    depth--;
    return builder.list(items);
  }

  private void enter() {
    at++;
    if (++depth > MAX_DEPTH) {
      throw new JsonException("exceeded max depth");
    }
  }

  private String string() {
    int start = ++at;
    // Most strings have no escape, and need no buffer.
    for (int end = start; end < text.length(); end++) {
      char next = text.charAt(end);
      if (next == '"') {
        at = end + 1;
        return text.substring(start, end);
      } else if (next == '\\' || next < ' ') {
        break;
      }
    }
    var read = new StringBuilder();
    while (peek() != '"') {
      char next = peek();
      if (next == END && at >= text.length()) {
        throw unexpectedEnd();
      }
      if (next < ' ') {
        throw unexpected("in string literal");
      }
      at++;
      if (next == '\\') {
        read.append(escape());
      } else {
        read.append(next);
      }
    }
    at++;
    return read.toString();
  }

  private char escape() {
    char kind = peek();
    char plain =
        switch (kind) {
          case '"', '\\', '/' -> kind;
          case 'b' -> '\b';
          case 'f' -> '\f';
          case 'n' -> '\n';
          case 'r' -> '\r';
          case 't' -> '\t';
          case 'u' -> unicode();
          default -> throw unexpected("in string escape code");
        };
    at++;
    return plain;
  }

  private char unicode() {
    int code = 0;
    for (int i = 0; i < 4; i++) {
      at++;
      int digit = Character.digit(peek(), 16);
      if (digit < 0) {
        throw unexpected("in \\u hexadecimal character escape");
      }
      code = code * 16 + digit;
    }
    return (char) code;
  }

  private Object literal(String word, Object value) {
    at++;
    for (int i = 1; i < word.length(); i++, at++) {
      if (peek() != word.charAt(i)) {
        throw unexpected("in literal " + word + " (expecting '" + word.charAt(i) + "')");
      }
    }
    return value;
  }

  private Object number() {
    int start = at;
    if (peek() == '-') {
      at++;
    }
    if (peek() == '0') {
      at++;
    } else {
      digits("in numeric literal");
    }
    boolean whole = true;
    if (peek() == '.') {
      at++;
      digits("after decimal point in numeric literal");
      whole = false;
    }
    if (peek() == 'e' || peek() == 'E') {
      at++;
      if (peek() == '+' || peek() == '-') {
        at++;
      }
      digits("in exponent of numeric literal");
      whole = false;
    }
    if (whole && at - start <= SAFE_LONG_DIGITS) {
      return Long.parseLong(text, start, at, 10);
    }
    var value = new BigDecimal(text.substring(start, at));
    boolean fits = whole && value.precision() < 20 && value.toBigInteger().bitLength() < 64;
    return fits ? (Object) value.longValueExact() : value;
  }

  private void digits(String context) {
    int start = at;
    while (peek() >= '0' && peek() <= '9') {
      at++;
    }
    if (at == start) {
      throw unexpected(context);
    }
  }

  private void skipBlanks() {
    for (char next = peek();
        next == ' ' || next == '\n' || next == '\t' || next == '\r';
        next = peek()) {
      at++;
    }
  }

  private char peek() {
    return at < text.length() ? text.charAt(at) : END;
  }

  private void expect(char expected, String context) {
    if (peek() != expected) {
      throw unexpected(context);
    }
    at++;
  }

  private JsonException unexpected(String context) {
    if (at >= text.length()) {
      return unexpectedEnd();
    }
    char found = peek();
    String shown =
        switch (found) {
          case '\'' -> "'\\''";
          case '"' -> "'\"'";
          default -> found < ' ' ? "'\\x%02x'".formatted((int) found) : "'" + found + "'";
        };
    return new JsonException("invalid character " + shown + " " + context);
  }

  private static JsonException unexpectedEnd() {
    return new JsonException("unexpected EOF");
  }
}
