package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.WorldSimulator;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that an installed program needs. The working directory has no {@code scenarios/}. */
class WithoutCheckoutTest {
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void builtInScenarioRunsLikeItsFile() {
    var byName = shell.type("run", "leader-crash");

    assertEquals(0, byName.exitCode(), byName.err());
    assertEquals(
        shell.type("run", "../scenarios/leader-crash.yaml").line("seed"), byName.line("seed"));
  }

  @Test
  void listShowsValidBuiltInScenarios() {
    String list = shell.type("list", "scenarios").out();

    assertTrue(list.contains("\nquorum-loss "), list);
    assertFalse(list.contains("not valid"), list);
  }

  @Test
  void typoOrCheckoutPathSuggestsTheName() {
    assertTrue(shell.type("run", "quorum-los").err().endsWith("mean: quorum-loss\n"));
    assertTrue(shell.type("run", "scenarios/drain.yaml").err().endsWith("mean: drain\n"));
  }

  @Test
  void reportDirectoryIsCreated(@TempDir Path directory) {
    Path report = directory.resolve("a/b/report.txt");

    new TestTerminal(FakeSimulator.held()).type("run", TestTerminal.ONE, "-o", report.toString());

    assertTrue(Files.isRegularFile(report));
  }

  @Test
  void manPageAndCompletionCoverEveryCommand() {
    String page = shell.type("help", "--man").out();
    String script = shell.type("completion").out();

    for (CommandTable.Row row : CommandTable.neededFor()) {
      assertTrue(page.contains(".SS swarmsim " + row.name() + "\n"), row.name());
      assertTrue(script.contains("=(" + row.name() + ")"), row.name());
    }
    assertTrue(page.contains("\\-\\-shard I/N\n"));
  }
}
