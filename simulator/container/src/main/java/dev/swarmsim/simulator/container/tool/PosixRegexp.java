package dev.swarmsim.simulator.container.tool;

import dev.swarmsim.simulator.base.bounded.GoRegexp;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Basic and extended regular expressions without back-references. They are translated for {@link
 * GoRegexp}, so no pattern can stall a world.
 */
public final class PosixRegexp {
  /** A bracket expression, an escape, or one character. */
  private static final Pattern TOKEN =
      Pattern.compile("(?s)\\[\\^?+]?+(?:\\[:[a-z]+:]|[^]\\[]|\\[(?![.=:]))*+]|\\\\?.");

  /** Operators that a basic expression writes with a backslash, an extended one without. */
  private static final String OPERATORS = "(){}|+?";

  /** Letters that mean the same after a backslash in grep and in Go. */
  private static final String CLASSES = "bBsSwW";

  private PosixRegexp() {}

  /** Compiles an expression, or throws {@link UnsupportedArgumentsException}. */
  public static GoRegexp compile(String pattern, boolean ignoresCase, boolean extended) {
    return compile((ignoresCase ? "(?i)" : "") + translate(pattern, extended), pattern);
  }

  public static GoRegexp compile(String translated, String pattern) {
    Optional<GoRegexp> compiled;
    try {
      compiled = GoRegexp.compileLongest(translated);
    } catch (GoRegexp.TooLargeException large) {
      compiled = Optional.empty();
    }
    require(compiled.isPresent(), pattern);
    return compiled.orElseThrow();
  }

  private static void require(boolean supported, String pattern) {
    ToolOptions.require(supported, "the regular expression " + pattern);
  }

  public static String translate(String pattern, boolean extended) {
    var result = new StringBuilder();
    String previous = "(";
    for (Matcher found = TOKEN.matcher(pattern); found.find(); ) {
      String token = found.group();
      String last = token.substring(token.offsetByCodePoints(token.length(), -1));
      boolean escaped = token.startsWith("\\");
      boolean starts = previous.equals("(") || previous.equals("|");
      String next;
      if (token.startsWith("[")) {
        require(token.length() > 1, pattern);
        next = token.replace("\\", "\\\\");
      } else if (OPERATORS.contains(last)) {
        next = escaped == extended ? "\\" + last : last;
        // Go would read (? as the start of flags.
        require(!(next.equals("?") && starts), pattern);
      } else if (token.equals("\\<") || token.equals("\\>")) {
        next = "\\b";
      } else if (escaped) {
        boolean literal = token.length() == 2 && ".*[]^$/-\\\":;,=@#%&!~ _".contains(last);
        require(literal || CLASSES.contains(last), pattern);
        next = literal ? GoRegexp.quote(last) : token;
      } else {
        // In a basic expression, anchors count only at the ends of an alternative.
        boolean ends =
            found.end() == pattern.length()
                || pattern.startsWith("\\|", found.end())
                || pattern.startsWith("\\)", found.end());
        boolean special =
            switch (token) {
              case "." -> true;
              case "*" -> !starts && !previous.equals("^");
              case "^" -> extended || starts;
              case "$" -> extended || ends;
              default -> false;
            };
        next = special ? token : GoRegexp.quote(token);
      }
      result.append(next);
      previous = next;
    }
    return result.toString();
  }
}
