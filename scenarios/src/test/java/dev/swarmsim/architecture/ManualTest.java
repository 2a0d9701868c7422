package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual's links resolve, and its examples do what it says. */
class ManualTest {
  private static final Pattern LINK = Pattern.compile("]\\(([\\w./-]*)(?:#([\\w-]+))?\\)");
  private static final Pattern FILE =
      Pattern.compile(
          "(?<![\\w/])(?:(?:scripts|\\.ci)/[\\w-]+|(?:scenarios|docs)/[\\w/-]+\\.(?:yaml|md))");

  @Test
  void linksAndPathsResolve() throws IOException {
    var broken = new ArrayList<String>();

    for (Path page : SourceTree.pages()) {
      String text = Files.readString(page);
      for (Matcher link = LINK.matcher(text); link.find(); ) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        if (!Files.exists(target)
            || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
          broken.add(page.getFileName() + ": " + link.group());
        }
      }
      for (Matcher file = FILE.matcher(text); file.find(); ) {
        if (!Files.exists(SourceTree.root().resolve(file.group()))) {
          broken.add(page.getFileName() + ": " + file.group());
        }
      }
    }

    assertEquals(List.of(), broken);
  }

  @Test
  void failingExampleFails() throws IOException, ScenarioException {
    assertFalse(run("docs/examples/slow-failover.yaml").held());
  }

  @Test
  void readmeShowsTheCurrentRun() throws IOException, ScenarioException {
    String hash = run("scenarios/quorum-loss.yaml").traceHash();

    assertTrue(Files.readString(SourceTree.root().resolve("README.md")).contains(hash), hash);
  }

  private static RunResult run(String file) throws IOException, ScenarioException {
    return ScenarioRunner.run(
        ScenarioRunner.reader().read(SourceTree.root().resolve(file)),
        RunOptions.DEFAULT,
        line -> {});
  }

  private static List<String> anchors(Path page) throws IOException {
    return Files.readAllLines(page).stream()
        .filter(line -> line.startsWith("#"))
        .map(
            line ->
                line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-'))
        .toList();
  }
}
