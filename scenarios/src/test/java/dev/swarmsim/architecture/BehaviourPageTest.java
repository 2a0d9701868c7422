package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page that says which test holds which behaviour of SwarmKit names tests that there are. */
class BehaviourPageTest {
  private static final Pattern CLAIM = Pattern.compile("`([A-Z]\\w+)\\.([a-z]\\w+)`");
  private static final Pattern ROW = Pattern.compile("(?m)^\\|(?! row \\||---).*$");

  @Test
  void everyTestThatThePageNamesIsThere() throws IOException {
    String page = page();
    var sources = new TreeMap<String, StringBuilder>();
    for (Path source : SourceTree.javaSources()) {
      if (source.toString().contains("/src/test/")) {
        String name = source.getFileName().toString().replace(".java", "");
        sources.computeIfAbsent(name, _ -> new StringBuilder()).append(Files.readString(source));
      }
    }

    var gone = new TreeSet<String>();
    for (MatchResult claim : CLAIM.matcher(page).results().toList()) {
      var source = sources.get(claim.group(1));
      if (source == null || source.indexOf("void " + claim.group(2) + "(") < 0) {
        gone.add(claim.group());
      }
    }

    assertEquals(new TreeSet<>(), gone);
  }

  @Test
  void everyRowOfThePageNamesATestOrSaysWhyThereIsNone() throws IOException {
    var rows = ROW.matcher(page()).results().map(MatchResult::group).toList();

    assertFalse(rows.isEmpty());
    for (String row : rows) {
      assertTrue(CLAIM.matcher(row).find() || row.contains("not simulated: "), row);
    }
  }

  private static String page() throws IOException {
    return Files.readString(SourceTree.root().resolve("scheduler/swarmkit-behaviours.md"));
  }
}
