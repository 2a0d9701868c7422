package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Golden;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
  private static final String SCENARIO = "../scenarios/quorum-loss.yaml";

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void reportWritesOnePageAndPrintsItsPath(@TempDir Path directory) throws IOException {
    Path page = directory.resolve("run.html");

    var result = shell.type("report", SCENARIO, "-o", page.toString());

    assertEquals(0, result.exitCode());
    assertTrue(
        result.out().startsWith(page + ": quorum-loss passed, seed 42, trace "), result.out());
    String text = Files.readString(page);
    assertTrue(text.startsWith("<!doctype html>"), "the page begins as HTML does");
    assertTrue(text.contains("swarmsim run " + SCENARIO + " --seed 42"), "how to repeat it");
  }

  @Test
  void runWritesThePageBesideItsReport(@TempDir Path directory) throws IOException {
    Path page = directory.resolve("run.html");

    var result = shell.type("run", SCENARIO, "--html", page.toString());

    assertEquals(0, result.exitCode());
    assertTrue(result.out().contains("quorum-loss: 6 of 6 expectations held"), result.out());
    assertTrue(Files.size(page) < 5_000_000, "the page is small");
  }

  @Test
  void frameOptionWritesThatTimeAsSvg(@TempDir Path directory) throws IOException {
    Path ring = directory.resolve("ring.svg");

    var result = shell.type("report", SCENARIO, "--frame", "2m", "-o", ring.toString());

    assertEquals(0, result.exitCode());
    String svg = Files.readString(ring);
    assertTrue(svg.contains("No quorum: nothing can be changed"), svg);
    assertTrue(svg.contains("1 of 3. Needed: 2."), svg);
  }

  @Test
  void frameAfterTheEndIsRejected(@TempDir Path directory) {
    var result =
        shell.type(
            "report", SCENARIO, "--frame", "2h", "-o", directory.resolve("x.svg").toString());

    assertEquals(2, result.exitCode());
    assertTrue(result.err().contains("is after the end of the run"), result.err());
  }

  @Test
  void pageThatCannotBeWrittenIsRejectedBeforeTheRun(@TempDir Path directory) {
    var result = shell.type("report", SCENARIO, "-o", directory.toString());

    assertEquals(2, result.exitCode());
    assertTrue(result.err().contains("it is a directory"), result.err());
  }

  @Test
  void unwritablePageBesideAReportIsRejectedBeforeTheRun(@TempDir Path directory) {
    String wrong = directory.toString();

    var run = shell.type("run", SCENARIO, "--html", wrong);
    var history = shell.type("run", SCENARIO, "--history", wrong);
    var cause = shell.type("cause", SCENARIO, "--html", wrong);

    assertEquals(List.of(2, 2, 2), List.of(run.exitCode(), history.exitCode(), cause.exitCode()));
    assertEquals("", run.out() + history.out() + cause.out());
  }

  @Test
  @Tag("slow")
  void columnsShowEachManagersRoleAfterEachChange() {
    var result = shell.type("run", SCENARIO, "--columns");

    assertEquals(0, result.exitCode());
    String log = result.out().substring(0, result.out().indexOf("\n\n") + 1);
    Golden.check("columns.txt", log);
  }

  @Test
  void columnsAreColouredOnlyInATerminal() {
    var plain = shell.type("run", SCENARIO, "--columns");
    var coloured =
        new TestTerminal(new WorldSimulator()).inTerminal().type("run", SCENARIO, "--columns");

    assertFalse(plain.out().contains("\u001b["), plain.out());
    assertTrue(coloured.out().contains("\u001b["), coloured.out());
    assertEquals(plain.out(), coloured.out().replaceAll("\u001b\\[[0-9;]*m", ""));
  }

  @Test
  void pageNeedsASingleRun() {
    var several = shell.type("run", TestTerminal.SCENARIOS, "--columns");
    var machine = shell.type("run", SCENARIO, "--columns", "--format", "json");

    assertEquals(2, several.exitCode());
    assertTrue(several.err().contains("need a single scenario file"), several.err());
    assertEquals(2, machine.exitCode());
  }

  @Test
  void reportWithoutAFileNameIsNamedAfterTheScenario() throws IOException {
    Path page = Path.of("one-report.html");
    try {
      var result = new TestTerminal(new WorldSimulator()).type("report", TestTerminal.ONE);

      assertTrue(result.out().startsWith(page + ": "), result.out() + result.err());
      assertTrue(Files.readString(page).contains("</html>"));
    } finally {
      Files.deleteIfExists(page);
    }
  }
}
