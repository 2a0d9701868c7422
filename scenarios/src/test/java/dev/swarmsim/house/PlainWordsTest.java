package dev.swarmsim.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Words that stand in for a technical term may only become rarer in main sources and docs. */
class PlainWordsTest {
  private static final Path LIMITS = Path.of("src/test/resources/plain-words.txt");

  /** Released types that cannot get another name, and that new code has to use. */
  private static final Pattern PUBLISHED =
      Pattern.compile(
          "\\b(StoryLine|TaskLife|Moment|Answer|RequestDesk|BreachDesk|Surroundings)\\b");

  @Test
  void wordsAreFoundInNamesAndAcrossCommentLines() {
    var text = new WordCount("rollDice(MOST_DICE); // at most two indices. It goes\n * on");

    assertEquals(
        List.of(2, 1, 3), List.of(text.of("dice"), text.of("MOST_"), text.of("dice, goes on")));
  }

  @Test
  void countsOnlyFall() throws IOException {
    var text = new WordCount(mainSourcesAndDocs());
    var risen = new ArrayList<String>();
    var lowered = new ArrayList<String>();

    for (String line : Files.readAllLines(LIMITS)) {
      if (line.startsWith("#")) {
        lowered.add(line);
        continue;
      }
      String[] row = line.split(" \\| ", -1);
      int count = text.of(row[1]);
      if (count > Integer.parseInt(row[0])) {
        risen.add("%s: %d times, limit %s; write: %s".formatted(row[1], count, row[0], row[2]));
      }
      lowered.add(count + " | " + row[1] + " | " + row[2]);
    }

    assertEquals(List.of(), risen);
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.write(LIMITS, lowered);
    }
    lowered.removeAll(Files.readAllLines(LIMITS));
    assertEquals(List.of(), lowered, "counts fell; lower the limits with -Dgolden.rewrite=true");
  }

  private static String mainSourcesAndDocs() throws IOException {
    var text = new StringBuilder();
    for (Path file : SourceTree.mainSources()) {
      text.append(Files.readString(file));
    }
    for (Path page : SourceTree.pages()) {
      text.append(Files.readString(page));
    }
    return PUBLISHED.matcher(text).replaceAll("");
  }
}
