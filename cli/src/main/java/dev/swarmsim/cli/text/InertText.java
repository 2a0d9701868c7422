package dev.swarmsim.cli.text;

import java.util.HexFormat;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes characters that a terminal or a build server would execute instead of display.
 *
 * <p>Labels, names and container output come from files that the reader of a log may not have
 * written. Escapes have JSON's syntax, so escaped JSON keeps its meaning.
 */
public final class InertText {
  /** Control characters except tabs and line ends, and those that reorder or break a line. */
  private static final String CONTROL =
      "[\\p{Cc}&&[^\\t\\n\\r]]|\\r(?!\\n|\\z)|[\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}]";

  /** The start of a command for GitHub Actions, Azure Pipelines or TeamCity, anywhere in a line. */
  private static final String INLINE_COMMAND = "#(?=#(?i:vso|teamcity)?\\[)";

  /** The start of {@code ::name::}, which GitHub Actions accepts after any indentation. */
  private static final Pattern LINE_COMMAND = Pattern.compile("(?m)^\\h*+:(?=:[A-Za-z].*::)");

  private static final Pattern ACTIVE = Pattern.compile(CONTROL + "|" + INLINE_COMMAND);
  private static final Pattern ACTIVE_EXCEPT_PAINT =
      Pattern.compile("(?!" + Paint.SEQUENCE + ")(?:" + ACTIVE.pattern() + ")");

  private InertText() {}

  /** Returns the text with all active characters escaped. */
  public static String of(String text) {
    return of(text, Paint.PLAIN);
  }

  /** Like {@link #of(String)}, but keeps the colours that the paint applies. */
  public static String of(String text, Paint paint) {
    Pattern active = paint == Paint.PLAIN ? ACTIVE : ACTIVE_EXCEPT_PAINT;
    String visible = active.matcher(text).replaceAll(InertText::escapeLast);
    return LINE_COMMAND.matcher(visible).replaceAll(InertText::escapeLast);
  }

  private static String escapeLast(MatchResult match) {
    String text = match.group();
    int last = text.length() - 1;
    return Matcher.quoteReplacement(
        text.substring(0, last) + "\\u" + HexFormat.of().toHexDigits(text.charAt(last)));
  }
}
