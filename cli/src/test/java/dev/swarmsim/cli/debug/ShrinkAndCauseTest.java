package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShrinkAndCauseTest {
  private static final String FAILING =
      """
      scenario: 1
      name: failing
      cluster: {managers: 3, workers: 1}
      network: {wire: direct}
      steps:
        - {at: 5s, on: m1, docker: service create --detach --name web nginx}
        - {at: 6s, slow: w1, factor: 3}
        - {at: 7s, on: m1, docker: service ls, shows: no-such-service}
        - {at: 8s, pause: m3, for: 1s}
      """;

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());
  @TempDir private Path directory;
  private String failing;
  private String holding;

  @BeforeEach
  void writeScenarios() throws IOException {
    failing = Files.writeString(directory.resolve("failing.yaml"), FAILING).toString();
    holding =
        Files.writeString(
                directory.resolve("holding.yaml"),
                FAILING.replace("shows: no-such-service", "as: A"))
            .toString();
  }

  @Test
  void shrunkScenarioAndProgressArePrinted() {
    var result = shell.type("shrink", failing, "--jobs", "1");

    assertEquals(1, result.exitCode());
    assertTrue(result.out().startsWith("scenario: 1\nname: failing-shrunk\n"), result.out());
    assertTrue(result.out().contains("docker: service ls, shows: no-such-service}"), result.out());
    assertTrue(
        result.out().contains("verdict: {fails: \"at TIME: docker service ls"), result.out());
    assertFalse(result.out().contains("slow"), result.out());
    assertTrue(result.err().contains("before  2 faults, 2 commands, 4 nodes"), result.err());
    assertTrue(result.err().contains("3 of 3 reruns produced the same trace"), result.err());
  }

  @Test
  @Tag("slow")
  void writtenScenarioPassesWhenItIsRun() {
    String small = directory.resolve("small.yaml").toString();

    var result = shell.calling("swarmsim").type("shrink", failing, "-o", small, "--jobs", "1");

    assertTrue(result.err().contains("replay: swarmsim run " + small), result.err());
    assertEquals(0, shell.type("run", small).exitCode());
  }

  @Test
  void passingScenarioIsNotShrunkAndHasNoCause() {
    var shrink = shell.type("shrink", holding);
    var cause = shell.type("cause", holding, "--seed", "7");

    assertEquals(0, shrink.exitCode());
    assertTrue(shrink.out().contains("holds with seed 42: there is nothing to shrink"));
    assertEquals(0, cause.exitCode());
    assertTrue(cause.out().contains("holds with seed 7: there is no failure to analyse"));
  }

  @Test
  void interruptReturnsTheBestResultSoFar() {
    var result = shell.interruptedWhen(() -> true).type("shrink", failing);

    assertEquals(130, result.exitCode());
    assertTrue(result.out().contains("docker: service ls, shows: no-such-service"), result.out());
    assertTrue(
        result.err().contains("interrupted: this is the smallest scenario found so far"),
        result.err());
  }

  @Test
  void interruptIsNotReportedAsATimeout() {
    var result = shell.interruptedWhen(() -> true).type("cause", failing);

    assertEquals(130, result.exitCode());
    assertTrue(result.out().contains("stopped early"), result.out());
    assertFalse(result.out().contains("time limit"), result.out());
  }

  @Test
  void deterministicFailureIsReportedAsIndependentOfTheSeed() {
    var result = shell.type("cause", failing, "--rolls", "2", "--points", "4", "--jobs", "1");

    assertEquals(1, result.exitCode());
    assertTrue(result.out().contains("2 of 2"), result.out());
    assertTrue(result.out().contains("the scenario alone causes it"), result.out());
  }

  @Test
  void causeIsAvailableAsJson() {
    var result =
        shell.type(
            "cause", failing, "--rolls", "2", "--points", "2", "--jobs", "1", "--format", "json");

    assertEquals(1, result.exitCode());
    assertTrue(result.out().contains("\"inevitableNanos\": 0"), result.out());
    assertTrue(result.out().contains("\"failedOtherwise\": 0"), result.out());
  }

  @Test
  void mistypedScenarioIsRejectedByBoth() {
    assertEquals(3, shell.type("shrink", TestTerminal.MISTAKEN).exitCode());
    assertEquals(3, shell.type("cause", TestTerminal.MISTAKEN).exitCode());
  }
}
