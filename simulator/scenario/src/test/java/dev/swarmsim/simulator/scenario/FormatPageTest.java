package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page that describes the format says what the reader does. */
final class FormatPageTest {
  private static final Path PAGE = Path.of("../../docs/reference/scenario.md");
  private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

  @Test
  void everyExampleOfThePageCanBeRead() throws IOException, ScenarioException {
    List<String> examples =
        EXAMPLE.matcher(Files.readString(PAGE)).results().map(result -> result.group(1)).toList();

    for (String example : examples) {
      ScenarioTexts.read(example);
    }
    assertFalse(examples.isEmpty());
  }

  /** {@code -Dgolden.rewrite=true} rewrites the generated parts of the page. */
  @Test
  void generatedTablesMatchTheCatalogues() throws IOException {
    String expected = Files.readString(PAGE);
    for (var table : FormatTables.all().entrySet()) {
      String marker = "<!-- generated: " + table.getKey() + " -->\n";
      int start = expected.indexOf(marker);
      assertTrue(start >= 0, marker);
      expected =
          expected.substring(0, start)
              + marker
              + "\n"
              + table.getValue()
              + "\n"
              + expected.substring(expected.indexOf("<!-- end -->", start));
    }
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(PAGE, expected);
    }

    assertEquals(expected, Files.readString(PAGE), "run this test with -Dgolden.rewrite=true");
  }

  @Test
  void pageNamesEveryKeyOfABehaviour() throws IOException {
    String page = Files.readString(PAGE);

    for (List<String> keys : BehaviourReader.keys()) {
      for (String key : keys) {
        assertTrue(page.contains("`" + key + "`"), key);
      }
    }
  }

  @Test
  void everyTargetAndFactOfTheCatalogueHasItsLine() {
    assertEquals(Target.Group.values().length + 4, ScenarioCatalogue.targets().size());
    ScenarioCatalogue.facts().forEach(fact -> assertTrue(fact.description().length() > 8));
  }
}
