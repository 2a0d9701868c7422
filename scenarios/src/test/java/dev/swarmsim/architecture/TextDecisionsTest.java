package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Main code decides on values, and not on the wording of swarmsim's own messages. */
class TextDecisionsTest {
  /** The rows of {@code own.txt}. Lower it when you remove one, and never raise it. */
  private static final int OWN_ROWS = 24;

  private static final int ROW_CHARACTERS = 60;
  private static final String LITERAL = "\"((?:[^\"\\\\\n]|\\\\.)*+)\"";
  private static final Pattern CONSTANT = Pattern.compile("String (\\w+) =\\s*" + LITERAL);
  private static final Pattern DECISION =
      Pattern.compile(
          "(?:\\.(?:contains|startsWith|endsWith|matches)|Pattern\\s*\\.compile)\\(\\s*(?:"
              + LITERAL
              + "|((?:[A-Z]\\w*\\.)?[A-Z_]+)\\b)");
  private static final Pattern PHRASE =
      Pattern.compile("[A-Za-z]{2} [a-z]{2}|\\b[a-z]{4,}: |swarmsim(?![./\\\\_-])");

  @Test
  void everyDecisionOnAPhraseIsListed() throws IOException {
    var sources = new TreeMap<String, String>();
    for (Path file : SourceTree.mainSources()) {
      String name = file.getFileName().toString().replace(".java", "");
      sources.merge(name, Files.readString(file), String::concat);
    }
    SortedSet<String> found = decisions(sources);
    var stale = new TreeSet<>(rows("own.txt"));
    stale.addAll(rows("foreign.txt"));
    var unlisted = new TreeSet<>(found);
    unlisted.removeAll(stale);
    stale.removeAll(found);

    assertEquals(
        "",
        String.join("\n", unlisted),
        "decide on a value; if swarmsim does not word this text, add it to foreign.txt");
    assertEquals("", String.join("\n", stale), "remove these rows");
  }

  @Test
  void listOfOwnPhrasesOnlyShrinks() throws IOException {
    assertEquals(OWN_ROWS, rows("own.txt").size());
  }

  @Test
  void plantedDecisionsAreFoundInAnyLayout() {
    String source =
        """
        static final String END = "has ended";
        boolean a = text
            .contains(
                "is not"
                    + " simulated");
        boolean b = text.endsWith(END) || text.startsWith("--flag");
        """;

    assertEquals(
        Set.of("A: is not simulated", "A: has ended", "B: has ended"),
        decisions(Map.of("A", source, "B", "text.startsWith(A.END)")));
  }

  /** Returns a row with the class and the start of the phrase for each decision. */
  private static SortedSet<String> decisions(Map<String, String> sourcesByClass) {
    var joined = new TreeMap<String, String>();
    var constants = new TreeMap<String, String>();
    sourcesByClass.forEach((name, source) -> {
      joined.put(name, source.replaceAll("(?<!\\\\)\"\\s*\\+\\s*\"", ""));
      CONSTANT
          .matcher(joined.get(name))
          .results()
          .forEach(one -> constants.put(name + "." + one.group(1), one.group(2)));
    });
    var rows = new TreeSet<String>();
    joined.forEach((name, source) -> {
      for (Matcher use = DECISION.matcher(source); use.find(); ) {
        String text = use.group(1);
        if (text == null) {
          String constant = use.group(2);
          text =
              constants.getOrDefault(constant.contains(".") ? constant : name + "." + constant, "");
        }
        if (PHRASE.matcher(text).find()) {
          rows.add(
              (name + ": " + text.substring(0, Math.min(ROW_CHARACTERS, text.length()))).strip());
        }
      }
    });
    return rows;
  }

  private static List<String> rows(String file) throws IOException {
    Path list = SourceTree.root().resolve("scenarios/src/test/resources/text-decisions/" + file);
    return Files.readAllLines(list).stream().filter(row -> !row.startsWith("#")).toList();
  }
}
