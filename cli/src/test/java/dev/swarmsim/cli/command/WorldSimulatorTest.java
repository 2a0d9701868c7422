package dev.swarmsim.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Golden;
import dev.swarmsim.cli.TestTerminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the command line with the real simulator. */
class WorldSimulatorTest {
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void runIsTheSameWhenItIsRepeated() {
    var first = shell.type("run", TestTerminal.SCENARIOS + "/two.yaml", "--seed", "7", "-v");
    var second = shell.type("run", TestTerminal.SCENARIOS + "/two.yaml", "--seed", "7", "-v");

    assertEquals(0, first.exitCode(), first.err());
    assertTrue(first.out().contains("becomes leader in term"), first.out());
    assertEquals(first.out(), second.out());
  }

  @Test
  void logOfQuorumLossSaysWhenTheQuorumIsLostAndBack() {
    Golden.check("quorum-loss.txt", shell.type("run", "quorum-loss").out());
  }

  @Test
  void statusLinesStayOutOfJson() {
    String json = shell.type("run", "quorum-loss", "-v", "--format", "json").out();

    assertTrue(json.contains("loses power"), json);
    assertFalse(json.contains("up and connected, 2 needed"), json);
  }

  @Test
  void checksOfTheSimulatorAreListed() {
    assertTrue(shell.type("list", "checks").out().contains("writable-iff-quorum"));
  }

  @Test
  void unmetExpectationFailsTheRun(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("hope.yaml");
    Files.writeString(
        file,
        """
        scenario: 1
        name: hope
        about: One manager cannot elect a leader when it is off.
        cluster: {managers: 1}
        steps:
          - {at: 5s, crash: m1}
        expect:
          eventually:
            - {after: 6s, within: 10s, that: "leader exists"}
        """);

    var result =
        shell.type("run", file.toString(), "--failures", directory.resolve("kept").toString());

    assertEquals(1, result.exitCode(), result.err());
    assertTrue(result.unpadded().contains("failed within 10s of 6s: leader exists"), result.out());
    assertTrue(
        result.out().contains("repeat with: swarmsim run " + file + " --seed 42\n"), result.out());
  }

  @Test
  void unknownDockerCommandIsAScenarioError(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("typo.yaml");
    Files.writeString(
        file,
        """
        scenario: 1
        name: typo
        about: Runs an unknown command.
        cluster: {managers: 1}
        steps:
          - {at: 5s, on: m1, docker: servcie ls}
        """);

    var result = shell.type("validate", file.toString());

    assertEquals(3, result.exitCode());
    assertTrue(result.err().contains("typo.yaml:6:"), result.err());
  }

  @Test
  void listOfChecksSaysWhereEachRuns() {
    List<String> lines = shell.type("list", "checks").out().lines().toList();

    for (String expected :
        List.of(
            "one-leader-per-term .*\\[swarm, kubernetes]",
            "one-task-per-slot .*\\[swarm]",
            "watches-in-order .*\\[kubernetes]")) {
      assertTrue(
          lines.stream().anyMatch(line -> line.matches(expected)), expected + " in " + lines);
    }
  }
}
