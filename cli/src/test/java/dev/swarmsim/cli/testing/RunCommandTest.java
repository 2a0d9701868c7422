package dev.swarmsim.cli.testing;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.Golden;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCommandTest {
  @Test
  void passingScenarioExitsWithZero() {
    var result =
        new TestTerminal(FakeSimulator.held(FakeSimulator.HELD)).type("run", TestTerminal.ONE);

    assertEquals(0, result.exitCode());
    assertEquals("", result.err());
  }

  @Test
  void violatedCheckExitsWithOneAndPrintsTheRepeatCommand() {
    var result =
        new TestTerminal(FakeSimulator.broken(FakeSimulator.BROKEN)).type("run", TestTerminal.ONE);

    assertEquals(1, result.exitCode());
    assertEquals(
        "repeat with: swarmsim run " + TestTerminal.ONE + " --seed 42", result.line("repeat"));
  }

  @Test
  void undecidedCheckExitsWithSix() {
    var result =
        new TestTerminal(FakeSimulator.broken(FakeSimulator.UNDECIDED))
            .type("run", TestTerminal.ONE);

    assertEquals(6, result.exitCode());
  }

  @Test
  void expectedViolationExitsWithZero() {
    var result =
        new TestTerminal(FakeSimulator.held(FakeSimulator.BROKEN)).type("run", TestTerminal.ONE);

    assertEquals(0, result.exitCode());
    assertTrue(result.out().contains("a check failed, as the scenario expects"), result.out());
  }

  @Test
  void missingFileIsAnInvalidScenario() {
    var result = new TestTerminal(FakeSimulator.held()).type("run", "nowhere.yaml");

    assertEquals(3, result.exitCode());
    assertEquals("error: no such file or directory \"nowhere.yaml\"\n", result.err());
  }

  @Test
  void similarFileNameIsSuggested() {
    var result = new TestTerminal(new WorldSimulator()).type("run", "../scenarios/quorumloss.yaml");

    assertEquals(
        """
        error: no such file or directory "../scenarios/quorumloss.yaml"
          did you mean: ../scenarios/quorum-loss.yaml
        """,
        result.err());
  }

  @Test
  void directoryWithoutScenariosIsAnInvalidScenario(@TempDir Path directory) {
    var result = new TestTerminal(FakeSimulator.held()).type("run", directory.toString());

    assertEquals(3, result.exitCode());
    assertEquals(
        "error: no scenario files (*.yaml, *.yml) in \"" + directory + "\"\n", result.err());
  }

  @Test
  void scenarioErrorHasAPositionAndNoStackTrace() {
    var result = new TestTerminal(FakeSimulator.held()).type("run", TestTerminal.MISTAKEN);

    assertEquals(3, result.exitCode());
    assertTrue(result.err().contains("mistaken.yaml:7:12"), result.err());
    assertTrue(result.err().contains("did you mean: one-leader-per-term"), result.err());
    assertFalse(result.err().contains("\tat "), result.err());
  }

  @Test
  void internalErrorHasAStackTraceAndAsksForAReport() {
    var world =
        FakeSimulator.held()
            .before(() -> {
              throw new IllegalStateException("the world ended");
            });

    var result = new TestTerminal(world).type("run", TestTerminal.ONE, "--seed", "0x7f3a");

    assertEquals(4, result.exitCode());
    assertAll(
        () ->
            assertTrue(result.err().startsWith("java.lang.IllegalStateException: the world ended")),
        () -> assertTrue(result.err().contains("\tat ")),
        () -> assertTrue(result.err().contains("internal error in swarmsim")),
        () -> assertTrue(result.err().contains("please report it")),
        () -> assertTrue(result.err().contains("command: swarmsim run " + TestTerminal.ONE)));
  }

  @Test
  void outOfMemoryIsNotACheckViolation() {
    FakeSimulator world =
        FakeSimulator.held()
            .before(() -> {
              throw new OutOfMemoryError("Java heap space");
            });

    var result = new TestTerminal(world).type("run", TestTerminal.ONE);

    assertEquals(ExitCode.INTERNAL_ERROR, result.exitCode());
    assertTrue(result.err().startsWith("error: out of memory"), result.err());
  }

  @Test
  void scenariosOfADirectoryRunInNameOrder() {
    var result =
        new TestTerminal(FakeSimulator.held(FakeSimulator.HELD))
            .type("run", TestTerminal.SCENARIOS);

    assertEquals(0, result.exitCode());
    Golden.check("directory.txt", result.out());
  }

  @Test
  void invalidScenarioExitsWithThreeAfterTheOthersRan() {
    var world = FakeSimulator.held(FakeSimulator.HELD);

    var result = new TestTerminal(world).type("run", TestTerminal.MISTAKEN, TestTerminal.SCENARIOS);

    assertEquals(3, result.exitCode());
    assertEquals("3 scenarios: 2 passed, 0 failed, 1 invalid", result.lastLine());
    assertEquals(2, world.asked().size());
  }

  @Test
  void seedIsDecimalOrHexadecimal() {
    var world = FakeSimulator.held();
    var shell = new TestTerminal(world);

    shell.type("run", TestTerminal.ONE, "--seed", "7");
    shell.type("run", TestTerminal.ONE, "--seed=0xFFFFFFFFFFFFFFFF");
    shell.type("run", TestTerminal.ONE);

    assertEquals(OptionalLong.of(7), world.asked().get(0).seed());
    assertEquals(OptionalLong.of(-1), world.asked().get(1).seed());
    assertEquals(OptionalLong.empty(), world.asked().get(2).seed());
  }

  @Test
  void largeSeedIsPrintedInAFormThatCanBeTyped() {
    var result =
        new TestTerminal(FakeSimulator.broken())
            .type("run", TestTerminal.ONE, "--seed", "0x1f00000000000000");

    assertEquals(
        "repeat with: swarmsim run " + TestTerminal.ONE + " --seed 0x1f00000000000000",
        result.line("repeat"));
  }

  @Test
  void repeatCommandCanBePastedIntoAShell(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("it's one.yaml");
    Files.copy(Path.of(TestTerminal.ONE), file);

    var result =
        new TestTerminal(FakeSimulator.broken())
            .calling("my tools/swarmsim")
            .type("run", file.toString());

    assertEquals(
        "repeat with: 'my tools/swarmsim' run '" + directory + "/it'\\''s one.yaml' --seed 42",
        result.line("repeat"));
  }

  @Test
  void reportInAFileLeavesTheOutputEmptyAndIsNotColoured(@TempDir Path directory)
      throws IOException {
    Path report = directory.resolve("report.txt");

    var result =
        new TestTerminal(FakeSimulator.held(FakeSimulator.HELD))
            .inTerminal()
            .type("run", TestTerminal.ONE, "-o", report.toString());

    assertEquals(0, result.exitCode());
    assertEquals("", result.out());
    assertTrue(Files.readString(report).contains("one: it has no expectations; 1 built-in check"));
    assertFalse(Files.readString(report).contains("\u001b"));
  }

  @Test
  void failuresAreAnnotatedAtTheirLineUnderGitHubActions() {
    var actions = new TestTerminal(new WorldSimulator()).with("GITHUB_ACTIONS", "true");
    String failing = "../docs/examples/slow-failover.yaml";

    var result = actions.type("run", failing, TestTerminal.MISTAKEN, "--format", "junit");

    assertFalse(result.out().contains("::error"));
    assertTrue(result.err().contains("\n::error file=" + failing + ",line="), result.err());
    assertTrue(result.err().contains(",title=invalid scenario::"), result.err());
    assertFalse(result.err().contains(",line=1,"), result.err());
  }

  @Test
  void reportThatCannotBeWrittenIsRejectedBeforeAnythingRuns(@TempDir Path directory) {
    var world = FakeSimulator.held();
    String report = directory.toString();

    var result = new TestTerminal(world).type("run", TestTerminal.ONE, "--output", report);

    assertEquals(2, result.exitCode());
    assertEquals(
        "error: cannot write report \"" + report + "\": it is a directory\n", result.err());
    assertTrue(world.asked().isEmpty());
  }

  @Test
  void reportDoesNotReplaceADirectory(@TempDir Path directory) {
    var result =
        new TestTerminal(FakeSimulator.held())
            .type("run", TestTerminal.ONE, "-o", directory.toString());

    assertEquals(2, result.exitCode());
    assertTrue(result.err().endsWith("it is a directory\n"), result.err());
  }

  @Test
  void interruptFinishesTheCurrentRunAndStartsNoOther() {
    var world = FakeSimulator.broken(FakeSimulator.BROKEN);

    var result =
        new TestTerminal(world)
            .interruptedWhen(() -> !world.asked().isEmpty())
            .type("run", TestTerminal.SCENARIOS);

    assertEquals(130, result.exitCode());
    assertEquals(1, world.asked().size());
    assertEquals("interrupted; 1 not run\n", result.err());
    assertEquals("1 scenario: 0 passed, 1 failed, 0 invalid", result.lastLine());
  }

  @Test
  void failureSuggestsNextStepsWithoutADirectory() {
    var result =
        new TestTerminal(FakeSimulator.broken(FakeSimulator.BROKEN)).type("run", TestTerminal.ONE);

    assertTrue(
        result
            .out()
            .endsWith(
                """
                repeat with: swarmsim run %1$s --seed 42
                  swarmsim explain %1$s --seed 42             see why it happened
                  swarmsim report %1$s --seed 42 -o run.html  write an HTML report
                  swarmsim shrink %1$s --seed 42              reduce it to a smaller scenario
                  swarmsim cause %1$s --seed 42               find when the failure became inevitable
                """
                    .formatted(TestTerminal.ONE)),
        result.out());
  }
}
