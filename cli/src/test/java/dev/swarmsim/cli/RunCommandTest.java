package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunCommandTest {
  @Test
  void aScenarioThatHoldsEndsWithZero() {
    var said = new Shell(FakeSimulator.held(FakeSimulator.HELD)).type("run", Shell.ONE);

    assertEquals(0, said.exitCode());
    assertEquals("", said.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {Shell.ONE, "nowhere.yaml", "", "nul\0"})
  void lineWithoutOptionsGetsPicocliDefaults(String operand) {
    var plain = new Shell(FakeSimulator.broken(FakeSimulator.BROKEN)).type("run", operand);
    var parsed = new Shell(FakeSimulator.broken(FakeSimulator.BROKEN)).type("run", "--", operand);

    assertEquals(parsed.exitCode(), plain.exitCode());
    assertEquals(parsed.out(), plain.out());
    assertEquals(parsed.err(), plain.err());
  }

  @Test
  void aBrokenCheckEndsWithOneAndTheCommandThatRepeatsTheRun() {
    var said = new Shell(FakeSimulator.broken(FakeSimulator.BROKEN)).type("run", Shell.ONE);

    assertEquals(1, said.exitCode());
    assertEquals("repeat with: swarmsim run " + Shell.ONE + " --seed 42", said.line("repeat"));
  }

  @Test
  void aRunThatBrokeNothingButLeftACheckUndecidedEndsWithSix() {
    var said = new Shell(FakeSimulator.broken(FakeSimulator.UNDECIDED)).type("run", Shell.ONE);

    assertEquals(6, said.exitCode());
  }

  @Test
  void aRunThatBrokeWhatItMustEndsWithZero() {
    var said = new Shell(FakeSimulator.held(FakeSimulator.BROKEN)).type("run", Shell.ONE);

    assertEquals(0, said.exitCode());
    assertTrue(said.out().contains("a check broke, as the scenario expects"), said.out());
  }

  @Test
  void aMissingFileIsAnInvalidScenario() {
    var said = new Shell(FakeSimulator.held()).type("run", "nowhere.yaml");

    assertEquals(3, said.exitCode());
    assertEquals("error: no such file or directory \"nowhere.yaml\"\n", said.err());
  }

  @Test
  void aFileThatIsNearlyCalledSoIsSuggested() {
    var said = new Shell(new WorldSimulator()).type("run", "../scenarios/quorumloss.yaml");

    assertEquals(
        """
        error: no such file or directory "../scenarios/quorumloss.yaml"
          did you mean: ../scenarios/quorum-loss.yaml
        """,
        said.err());
  }

  @Test
  void aFolderWithoutScenariosIsAnInvalidScenario(@TempDir Path folder) {
    var said = new Shell(FakeSimulator.held()).type("run", folder.toString());

    assertEquals(3, said.exitCode());
    assertEquals("error: no scenario files (*.yaml, *.yml) in \"" + folder + "\"\n", said.err());
  }

  @Test
  void aMistakeInAScenarioIsShownWithItsPlaceAndWithoutAStackTrace() {
    var said = new Shell(FakeSimulator.held()).type("run", Shell.MISTAKEN);

    assertEquals(3, said.exitCode());
    assertTrue(said.err().contains("mistaken.yaml:7:12"), said.err());
    assertTrue(said.err().contains("did you mean: one-leader-per-term"), said.err());
    assertFalse(said.err().contains("\tat "), said.err());
  }

  @Test
  void aMistakeOfOursShowsItsStackTraceAndAsksForAReport() {
    var world =
        FakeSimulator.held()
            .before(
                () -> {
                  throw new IllegalStateException("the world ended");
                });

    var said = new Shell(world).type("run", Shell.ONE, "--seed", "0x7f3a");

    assertEquals(4, said.exitCode());
    assertAll(
        () -> assertTrue(said.err().startsWith("java.lang.IllegalStateException: the world ended")),
        () -> assertTrue(said.err().contains("\tat ")),
        () -> assertTrue(said.err().contains("internal error in swarmsim")),
        () -> assertTrue(said.err().contains("please report it")),
        () -> assertTrue(said.err().contains("command: swarmsim run " + Shell.ONE)));
  }

  @Test
  void aRunThatNeedsMoreMemoryThanThereIsBreaksNoCheck() {
    FakeSimulator world =
        FakeSimulator.held()
            .before(
                () -> {
                  throw new OutOfMemoryError("Java heap space");
                });

    var said = new Shell(world).type("run", Shell.ONE);

    assertEquals(ExitCode.OUR_ERROR, said.exitCode());
    assertTrue(said.err().startsWith("error: out of memory"), said.err());
  }

  @Test
  void ofAFolderEveryScenarioIsRunByName() {
    var said = new Shell(FakeSimulator.held(FakeSimulator.HELD)).type("run", Shell.STORIES);

    assertEquals(0, said.exitCode());
    assertEquals(
        """
        held       %1$s/one.yaml  1 of 1 check held, seed 42, 0:10.000 virtual
        held       %1$s/two.yaml  1 of 1 check held, seed 42, 0:10.000 virtual

        2 scenarios: 2 held, 0 broken, 0 invalid
        """
            .formatted(Shell.STORIES),
        said.out());
  }

  @Test
  void oneInvalidScenarioAmongOthersEndsWithThreeAfterAllWereLookedAt() {
    var world = FakeSimulator.held(FakeSimulator.HELD);

    var said = new Shell(world).type("run", Shell.MISTAKEN, Shell.STORIES);

    assertEquals(3, said.exitCode());
    assertEquals("3 scenarios: 2 held, 0 broken, 1 invalid", said.lastLine());
    assertEquals(2, world.asked().size());
  }

  @Test
  void aSeedIsDecimalOrHexadecimal() {
    var world = FakeSimulator.held();
    var shell = new Shell(world);

    shell.type("run", Shell.ONE, "--seed", "7");
    shell.type("run", Shell.ONE, "--seed=0xFFFFFFFFFFFFFFFF");
    shell.type("run", Shell.ONE);

    assertEquals(OptionalLong.of(7), world.asked().get(0).seed());
    assertEquals(OptionalLong.of(-1), world.asked().get(1).seed());
    assertEquals(OptionalLong.empty(), world.asked().get(2).seed());
  }

  @Test
  void aLargeSeedIsRepeatedAsItCanBeTyped() {
    var said =
        new Shell(FakeSimulator.broken()).type("run", Shell.ONE, "--seed", "0x1f00000000000000");

    assertEquals(
        "repeat with: swarmsim run " + Shell.ONE + " --seed 0x1f00000000000000",
        said.line("repeat"));
  }

  @Test
  void theRepeatCommandCanBePastedIntoAShell(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("it's one.yaml");
    Files.copy(Path.of(Shell.ONE), file);

    var said =
        new Shell(FakeSimulator.broken()).calling("my tools/swarmsim").type("run", file.toString());

    assertEquals(
        "repeat with: 'my tools/swarmsim' run '" + folder + "/it'\\''s one.yaml' --seed 42",
        said.line("repeat"));
  }

  @Test
  void aReportInAFileLeavesTheOutputEmptyAndIsNotColoured(@TempDir Path folder) throws IOException {
    Path report = folder.resolve("report.txt");

    var said =
        new Shell(FakeSimulator.held(FakeSimulator.HELD))
            .inTerminal()
            .type("run", Shell.ONE, "-o", report.toString());

    assertEquals(0, said.exitCode());
    assertEquals("", said.out());
    assertTrue(Files.readString(report).contains("held       one: 1 of 1 check held\n"));
    assertFalse(Files.readString(report).contains("\u001b"));
  }

  @Test
  void failuresAreAnnotatedAtTheirLineUnderGitHubActions() {
    var actions = new Shell(new WorldSimulator()).with("GITHUB_ACTIONS", "true");
    String failing = "../docs/examples/slow-failover.yaml";

    var said = actions.type("run", failing, Shell.MISTAKEN, "--format", "junit");

    assertFalse(said.out().contains("::error"));
    assertTrue(said.err().contains("\n::error file=" + failing + ",line="), said.err());
    assertTrue(said.err().contains(",title=invalid scenario::"), said.err());
    assertFalse(said.err().contains(",line=1,"), said.err());
  }

  @Test
  void aReportThatCannotBeWrittenIsRefusedBeforeAnythingRuns(@TempDir Path folder) {
    var world = FakeSimulator.held();
    String report = folder.toString();

    var said = new Shell(world).type("run", Shell.ONE, "--output", report);

    assertEquals(2, said.exitCode());
    assertEquals("error: cannot write report \"" + report + "\": it is a directory\n", said.err());
    assertTrue(world.asked().isEmpty());
  }

  @Test
  void aReportDoesNotReplaceAFolder(@TempDir Path folder) {
    var said = new Shell(FakeSimulator.held()).type("run", Shell.ONE, "-o", folder.toString());

    assertEquals(2, said.exitCode());
    assertTrue(said.err().endsWith("it is a directory\n"), said.err());
  }

  @Test
  void interruptedItFinishesTheCurrentRunAndStartsNoOther() {
    var world = FakeSimulator.broken(FakeSimulator.BROKEN);

    var said =
        new Shell(world).interruptedWhen(() -> !world.asked().isEmpty()).type("run", Shell.STORIES);

    assertEquals(130, said.exitCode());
    assertEquals(1, world.asked().size());
    assertEquals("interrupted; 1 not run\n", said.err());
    assertEquals("1 scenario: 0 held, 1 broken, 0 invalid", said.lastLine());
  }

  @Test
  void aFailureSaysWhatCanBeDoneNextWithoutAFolder() {
    var said = new Shell(FakeSimulator.broken(FakeSimulator.BROKEN)).type("run", Shell.ONE);

    assertTrue(
        said.out()
            .endsWith(
                """
                repeat with: swarmsim run %1$s --seed 42
                  swarmsim report %1$s --seed 42 -o run.html  write an HTML report
                  swarmsim shrink %1$s --seed 42              reduce it to a smaller scenario
                  swarmsim cause %1$s --seed 42               find when the failure became inevitable
                """
                    .formatted(Shell.ONE)),
        said.out());
  }
}
