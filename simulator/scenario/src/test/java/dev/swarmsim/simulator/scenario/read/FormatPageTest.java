package dev.swarmsim.simulator.scenario.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioTexts;
import dev.swarmsim.simulator.scenario.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual's examples of scenarios are valid, and its pages of keys and schemas are current. */
final class FormatPageTest {
  private static final Path DOCS = Path.of("../../docs");
  private static final Path PAGE = DOCS.resolve("reference/scenario.md");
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

  @Test
  void pagesOfKeysAreUpToDate() throws IOException {
    assertGenerated("generated/scenario-keys.md", FormatTables.scenarioPage());
    assertGenerated("generated/lesson-keys.md", FormatTables.lessonPage());
  }

  @Test
  void schemasAreUpToDate() throws IOException {
    assertGenerated("schema/scenario.schema.json", ScenarioKeys.schema());
    assertGenerated("schema/lesson.schema.json", LessonKeys.schema());
  }

  @Test
  void everyTargetAndFactOfTheCatalogueHasItsLine() {
    assertEquals(Target.Group.values().length + 6, ScenarioCatalogue.targets().size());
    ScenarioCatalogue.facts().forEach(fact -> assertTrue(fact.description().length() > 8));
  }

  private static void assertGenerated(String path, String expected) throws IOException {
    Path file = DOCS.resolve(path);
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(file, expected);
    }
    assertTrue(
        expected.equals(Files.readString(file)),
        path + " is out of date; run this test with -Dgolden.rewrite=true");
  }
}
