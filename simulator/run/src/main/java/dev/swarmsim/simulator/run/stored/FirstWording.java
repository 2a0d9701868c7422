package dev.swarmsim.simulator.run.stored;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates reworded messages back to their first wording, which users' files may quote.
 *
 * <p>Failure signatures are stored in {@code verdict: {fails: ...}} and in campaign results, and
 * scenarios match output with {@code shows:}. To reword the first line of a failure, or the output
 * of a command, {@code explain} or {@code request}, add a row to {@code first-wordings.txt}, or
 * change the left side of its row. The new text must keep the arguments in their order, may begin
 * or end with one only if the first wording does, and must not occur in other messages.
 */
public final class FirstWording {
  private static final String FILE = "first-wordings.txt";
  private static final String ARGUMENT = "%s";
  private static final String COMMAND_MARK = "$ ";

  /** The rows of the file, in the order in which they are applied. */
  public static final List<Row> ROWS = read();

  /** The other rows would find their words in the output of real programs too. */
  private static final List<Row> OF_COMMANDS = ROWS.stream().filter(Row::ofCommand).toList();

  private FirstWording() {}

  /** One reworded message, with the pattern that finds it and the replacement that restores it. */
  public record Row(
      String current, String first, boolean ofCommand, Pattern pattern, String replacement) {
    private static Row parse(String line) {
      boolean ofCommand = line.startsWith(COMMAND_MARK);
      String[] sides = line.substring(ofCommand ? COMMAND_MARK.length() : 0).split(" <= ", 2);
      // Without the anchor, a leading argument would be tried from every position of a line.
      String anchor = sides[0].startsWith(ARGUMENT) ? "(?m)(?:^|\\G)" : "";
      String pattern = anchor + Pattern.quote(sides[0]).replace(ARGUMENT, "\\E(.*?)\\Q");
      String replacement = Matcher.quoteReplacement(sides[1]);
      for (int group = 1; replacement.contains(ARGUMENT); group++) {
        replacement = replacement.replaceFirst(ARGUMENT, "\\$" + group);
      }
      return new Row(sides[0], sides[1], ofCommand, Pattern.compile(pattern), replacement);
    }
  }

  /** Returns the text with every reworded message in its first wording. */
  public static String of(String text) {
    return restore(DaysAsHours.in(text), ROWS);
  }

  private static String restore(String text, List<Row> rows) {
    String restored = text;
    for (Row row : rows) {
      restored = row.pattern().matcher(restored).replaceAll(row.replacement());
    }
    return restored;
  }

  /** Returns whether the output contains the text, in its current or its first wording. */
  public static boolean contains(String output, String text) {
    return output.contains(text) || of(output).contains(text);
  }

  /** Like {@link #contains}, for the output of a command. */
  public static boolean commandPrinted(String output, String text) {
    return output.contains(text) || restore(output, OF_COMMANDS).contains(text);
  }

  private static List<Row> read() {
    try (InputStream stream = FirstWording.class.getResourceAsStream(FILE)) {
      if (stream == null) {
        throw new IllegalStateException(FILE + " is missing from this build");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(Row::parse)
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
