package dev.swarmsim.simulator.scenario.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioTexts;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.YamlTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every error has a golden text: {@code errors/NAME.yml} is rejected with the content of {@code
 * errors/NAME.txt}. {@code -Dgolden.rewrite=true} rewrites the texts, to be reviewed as a diff.
 */
final class ErrorTextTest {
  private static final Path DIRECTORY =
      Path.of("src/test/resources/dev/swarmsim/simulator/scenario/errors");

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".yml"))
          .map(name -> name.substring(0, name.length() - ".yml".length()))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("names")
  void errorIsExplainedWithItsPosition(String name) throws IOException {
    String text = Files.readString(DIRECTORY.resolve(name + ".yml"));
    Path golden = DIRECTORY.resolve(name + ".txt");

    var error =
        assertThrows(
            ScenarioException.class, () -> ScenarioTexts.reader().read(name + ".yml", text));

    // A new fault must not change these files.
    String message =
        error
            .getMessage()
            .replace(String.join(", ", ScenarioCatalogue.actionNames()), "<all actions>");
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(golden, message);
    }
    assertEquals(Files.readString(golden), message);
  }

  @Test
  void hugeFileIsRejectedUnread() {
    String text = "# " + "x".repeat(YamlTree.MAX_LENGTH);

    var error = assertThrows(ScenarioException.class, () -> ScenarioTexts.read(text));

    assertEquals(
        "a scenario may have at most 16777216 characters", error.problems().get(0).message());
  }

  @Test
  void fileOfVeryManyValuesIsRejectedBeforeItIsBuilt() {
    String text = "[" + "1,".repeat(YamlTree.MAX_VALUES) + "1]";

    var error = assertThrows(ScenarioException.class, () -> ScenarioTexts.read(text));

    assertEquals("a scenario may have at most 131072 values", error.problems().get(0).message());
  }

  @Test
  void readerStopsAfterFiftyErrors() {
    String text =
        ScenarioTexts.withLines("x: 1\n".repeat(3)) + "steps:\n" + "  - {at: 3}\n".repeat(99);

    var error = assertThrows(ScenarioException.class, () -> ScenarioTexts.read(text));

    assertTrue(error.problems().size() <= Problems.MAX_PROBLEMS, error.getMessage());
  }

  @Test
  void managerCountChangesTheKnownNodes() throws ScenarioException {
    String text = ScenarioTexts.withSteps("{at: 1s, crash: m4}");

    assertThrows(ScenarioException.class, () -> ScenarioTexts.read(text));
    assertEquals(1, ScenarioTexts.read(text.replace("managers: 3", "managers: 4")).steps().size());
  }
}
