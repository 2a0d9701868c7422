package dev.swarmsim.simulator.scenario.yaml.output;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats YAML values: plain where that is safe, otherwise quoted or as a block. */
public final class YamlScalars {
  /** The line width at which output wraps, where possible. */
  public static final int MAX_WIDTH = 120;

  private static final Pattern NOT_A_TEXT = Pattern.compile("~|null|Null|NULL");
  private static final Pattern PLAIN_BEGIN = Pattern.compile("[^\\s\\-?:,\\[\\]{}#&*!|>'\"%@`].*");
  private static final Pattern PLAIN_BREAK = Pattern.compile(":(\\s|$)|\\s#|^\\s|\\s$");
  private static final Pattern FLOW_SIGNS = Pattern.compile("[,\\[\\]{}]");
  private static final Pattern FOLDED = Pattern.compile("[^\\s]+( [^\\s]+)*");
  private static final Pattern BLANK_LAST_LINE = Pattern.compile("(?s)(.*\n)?[ \t]+");
  private static final int MAX_DECIMALS = 9;

  private YamlScalars() {}

  /** Formats a key or value for use inside braces or brackets. */
  public static String inFlow(String text) {
    return plain(text) && !FLOW_SIGNS.matcher(text).find() && !text.contains(":,")
        ? text
        : quoted(text);
  }

  /** Formats a block mapping key, such as {@code nginx:1.27}. */
  public static String key(String text) {
    return inFlow(text);
  }

  /** Formats a single text as a scalar, and several as a list. */
  public static String oneOrList(List<String> texts) {
    return texts.size() == 1 ? inFlow(texts.get(0)) : list(texts);
  }

  /** Formats a flow list. */
  public static String list(List<String> texts) {
    return texts.stream().map(YamlScalars::inFlow).collect(Collectors.joining(", ", "[", "]"));
  }

  /** Formats a number with at most nine decimals, the reader's limit. */
  public static String decimal(double number) {
    BigDecimal rounded = BigDecimal.valueOf(number).setScale(MAX_DECIMALS, RoundingMode.HALF_UP);
    return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
  }

  /** Returns the text in double quotes. */
  public static String quoted(String text) {
    var quoted = new StringBuilder("\"");
    text.codePoints().forEach(sign -> quoted.append(escaped(sign)));
    return quoted.append('"').toString();
  }

  /**
   * Formats prose for a top-level key: on the same line if it fits, otherwise folded.
   *
   * @param room how many characters the key takes
   */
  public static String prose(String text, int room) {
    if (text.length() + room <= MAX_WIDTH && plain(text)) {
      return text;
    }
    if (!FOLDED.matcher(text).matches() || !printable(text)) {
      return quoted(text);
    }
    var folded = new StringBuilder(">-");
    int column = MAX_WIDTH;
    for (String word : text.split(" ", -1)) {
      if (column + 1 + word.length() > MAX_WIDTH) {
        folded.append("\n  ").append(word);
        column = 2 + word.length();
      } else {
        folded.append(' ').append(word);
        column += 1 + word.length();
      }
    }
    return folded.toString();
  }

  /**
   * Formats a multi-line text as a literal block.
   *
   * @param indent the indentation, in spaces
   */
  public static String literal(String text, int indent) {
    if (!text.contains("\n")) {
      return plain(text) ? text : quoted(text);
    }
    if (!printable(text) || text.isBlank() || BLANK_LAST_LINE.matcher(text).matches()) {
      return quoted(text);
    }
    String body = text.replaceFirst("\n+$", "");
    int breaks = text.length() - body.length();
    var block = new StringBuilder("|");
    if (Character.isWhitespace(text.charAt(0))) {
      block.append(2);
    }
    block.append(breaks == 0 ? "-" : breaks == 1 ? "" : "+");
    for (String line : body.split("\n", -1)) {
      block.append('\n').append(line.isEmpty() ? "" : " ".repeat(indent)).append(line);
    }
    return block.append("\n".repeat(Math.max(0, breaks - 1))).toString();
  }

  /** Returns whether a text outside braces needs no quotes. */
  private static boolean plain(String text) {
    return PLAIN_BEGIN.matcher(text).matches()
        && !PLAIN_BREAK.matcher(text).find()
        && !NOT_A_TEXT.matcher(text).matches()
        && !text.startsWith("---")
        && !text.startsWith("...")
        && text.indexOf('\n') < 0
        && text.indexOf('\t') < 0
        && printable(text);
  }

  /** Returns whether no character needs escaping; line feeds and tabs do not. */
  private static boolean printable(String text) {
    return text.codePoints().allMatch(sign -> sign == '\n' || sign == '\t' || printable(sign));
  }

  private static boolean printable(int sign) {
    return (sign >= 0x20 && sign <= 0x7e)
        || (sign >= 0xa0 && sign <= 0xd7ff && sign != 0x2028 && sign != 0x2029)
        || (sign >= 0xe000 && sign <= 0xfffd && sign != 0xfeff)
        || sign >= 0x10000;
  }

  private static String escaped(int sign) {
    return switch (sign) {
      case '"' -> "\\\"";
      case '\\' -> "\\\\";
      case '\n' -> "\\n";
      case '\t' -> "\\t";
      case '\r' -> "\\r";
      default -> {
        if (printable(sign)) {
          yield Character.toString(sign);
        }
        yield sign < 0x100
            ? String.format(Locale.ROOT, "\\x%02x", sign)
            : String.format(Locale.ROOT, "\\u%04x", sign);
      }
    };
  }
}
