package dev.swarmsim.simulator.run.stored;

import dev.swarmsim.simulator.base.wording.Phrase;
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
 * of {@code explain} or {@code request}, add a row to {@code first-wordings.txt}, or change the
 * left side of its row. The new text must keep the arguments in their order, may begin or end with
 * one only if the first wording does, and must not occur in other messages. Sentences that reach
 * the trace hash belong in {@link Phrase} instead.
 */
public final class FirstWording {
  private static final String FILE = "first-wordings.txt";
  private static final String ARGUMENT = "%s";

  /** The rows of the file, in the order in which they are applied. */
  public static final List<Row> ROWS = read();

  private FirstWording() {}

  /** One reworded message, with the pattern that finds it and the replacement that restores it. */
  public record Row(String current, String first, Pattern pattern, String replacement) {
    private static Row parse(String line) {
      String[] sides = line.split(" <= ", 2);
      // Without the anchor, a leading argument would be tried from every position of a line.
      String anchor = sides[0].startsWith(ARGUMENT) ? "(?m)(?:^|\\G)" : "";
      String pattern = anchor + Pattern.quote(sides[0]).replace(ARGUMENT, "\\E(.*?)\\Q");
      String replacement = Matcher.quoteReplacement(sides[1]);
      for (int group = 1; replacement.contains(ARGUMENT); group++) {
        replacement = replacement.replaceFirst(ARGUMENT, "\\$" + group);
      }
      return new Row(sides[0], sides[1], Pattern.compile(pattern), replacement);
    }
  }

  /** Returns the text with every reworded message in its first wording. */
  public static String of(String text) {
    String restored = DaysAsHours.in(text);
    for (Row row : ROWS) {
      restored = row.pattern().matcher(restored).replaceAll(row.replacement());
    }
    return Phrase.inTrace(restored);
  }

  /** Returns whether the output contains the text, in its current or its first wording. */
  public static boolean contains(String output, String text) {
    return output.contains(text) || of(output).contains(text);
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
