package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.Golden;
import dev.swarmsim.cli.TestTerminal;
import org.junit.jupiter.api.Test;

/** Tests whole reports, in the formats for people and for programs. */
class ReportsTest {
  private static final String[] MIXED = {TestTerminal.ONE, TestTerminal.MISTAKEN};

  @Test
  void passingRunPrintsOnlyRelevantTimes() {
    var world = FakeSimulator.held(FakeSimulator.HELD, FakeSimulator.HELD_SOON);

    Golden.check("held.txt", new TestTerminal(world).type("run", TestTerminal.ONE).out());
  }

  @Test
  void failingRunReportsTimeCauseAndRepeatCommand() {
    Golden.check("broken.txt", new TestTerminal(mixed()).type("run", TestTerminal.ONE).out());
  }

  @Test
  void verbosePrintsTheWholeLog() {
    Golden.check(
        "verbose.txt", new TestTerminal(mixed()).type("run", "-v", TestTerminal.ONE).out());
  }

  @Test
  void onlyFailingFilesOfSeveralAreExplained() {
    Golden.check("several.txt", run(MIXED[0], MIXED[1]).out());
  }

  @Test
  void jsonHasTheSameFacts() {
    Golden.check("several.json", run(MIXED[0], MIXED[1], "--format", "json").out());
  }

  @Test
  void verboseJsonContainsTheLog() {
    Golden.check("verbose.json", run(TestTerminal.ONE, "-v", "--format", "json").out());
  }

  @Test
  void junitFailuresCarryTheMessageAndTheRepeatCommand() {
    Golden.check("several.xml", run(MIXED[0], MIXED[1], "--format", "junit").out());
  }

  @Test
  void junitHasACaseForAVerdictThatNoCheckExplains() {
    var world = FakeSimulator.broken(FakeSimulator.HELD);

    Golden.check(
        "verdict.xml",
        new TestTerminal(world).type("run", TestTerminal.ONE, "--format", "junit").out());
  }

  @Test
  void junitAcceptsExpectedFailures() {
    var world = FakeSimulator.held(FakeSimulator.BROKEN);

    Golden.check(
        "excused.xml",
        new TestTerminal(world).type("run", TestTerminal.ONE, "--format", "junit").out());
  }

  @Test
  void progressGoesToStderrForMachineReadableFormats() {
    var result =
        new TestTerminal(FakeSimulator.held(FakeSimulator.HELD))
            .type("run", TestTerminal.ONE, "--format=JSON");

    Golden.check("progress.txt", result.err());
  }

  private static TestTerminal.CommandResult run(String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "run";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return new TestTerminal(mixed()).type(all);
  }

  private static FakeSimulator mixed() {
    return FakeSimulator.broken(
        FakeSimulator.HELD, FakeSimulator.BROKEN, FakeSimulator.HELD_SOON, FakeSimulator.UNDECIDED);
  }
}
