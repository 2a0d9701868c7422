package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import java.util.regex.Pattern;

/** String quoting and key order of Go's yaml.v3 encoder. */
final class GoYamlStyle {
  /** Booleans and base-60 numbers of YAML 1.1. */
  private static final Pattern LEGACY =
      Pattern.compile(
          "[yYnN]|[yY]es|YES|[nN]o|NO|[oO]n|ON|[oO]ff|OFF|[-+]?\\d[\\d_]*(:[0-5]?\\d){1,99}(\\.[\\d_]*)?");

  private static final Pattern SYNTAX =
      Pattern.compile("^([ #,\\[\\]{}&*!|>'\"%@`]|---|\\.\\.\\.|[-?]( |$))|:( |$)| #| $");
  private static final Pattern NEEDS_ESCAPES = Pattern.compile("[\\p{Cntrl}&&[^\\n]]| \\n");

  private GoYamlStyle() {}

  /** Formats a string value; one with several lines becomes a block at the given indentation. */
  static String value(String text, int indent) {
    if (!text.contains("\n")
        || NEEDS_ESCAPES.matcher(text).find()
        || Character.isWhitespace(text.charAt(0))) {
      return inline(text);
    }
    var block = new StringBuilder(text.endsWith("\n\n") ? "|+" : text.endsWith("\n") ? "|" : "|-");
    text.lines()
        .forEach(
            line -> block.append('\n').append(line.isEmpty() ? "" : " ".repeat(indent) + line));
    return block.toString();
  }

  /** Formats a string on one line, with quotes if necessary. */
  static String inline(String text) {
    if (!PlainScalars.resolve(text, Place.NOWHERE).equals(Scalar.string(text, Place.NOWHERE))
        || LEGACY.matcher(text).matches()
        || text.chars().anyMatch(Character::isISOControl)) {
      return Json.compact(text);
    }
    return SYNTAX.matcher(text).find() ? "'" + text.replace("'", "''") + "'" : text;
  }

  /** Returns a text that sorts like the key: punctuation, then numbers by value, then letters. */
  static String sortKey(String key) {
    var order = new StringBuilder();
    for (String token : key.split("(?<=\\D)|(?=\\D)", -1)) {
      if (token.matches("\\d+")) {
        order.append('1').append((char) token.length()).append(token);
      } else if (!token.isEmpty()) {
        order.append(Character.isLetter(token.charAt(0)) ? '2' : '0').append(token);
      }
    }
    return order.toString();
  }
}
