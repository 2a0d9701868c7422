package dev.swarmsim.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Swarmsim;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses the swarmsim command on an orchestrator that no main code knows. {@code -Dkv.seeds=1000}
 * tries more seeds.
 */
class KeyValuePluginTest {
  private static final int SEEDS = Integer.getInteger("kv.seeds", 4);

  private static final String QUORUM_LOSS =
      """
      cluster: {orchestrator: kv, managers: 3}
      steps:
        - {at: 2s, on: leader, kv: put colour blue, shows: ok}
        - {at: 3s, crash: majority, for: 5s}
        - {at: 12s, on: m1, kv: get colour, shows: blue}
      expect:
        never: [{from: 4s, to: 7s, that: writable}]
        eventually: [{after: 8s, within: 3s, that: leader exists and up(managers) == 3}]
      """;

  private static final String RANDOM =
      """
      random: {pick: 2..5, from: [crash, pause, isolate, partition, disk-error, clock],
        during: 2s..12s, for: 1s..4s, operations: 3, commands: [put, get]}
      """;

  @TempDir Path directory;

  private record Printed(int exitCode, String text) {}

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void writeSurvivesTheLossOfTheQuorum(String seed) throws IOException {
    Printed run = swarmsim("run", scenario(QUORUM_LOSS), "--seed", seed);

    assertShows(
        run,
        ExitCode.SUCCESS,
        "kv get colour",
        "the quorum is lost: 1 of 3 members",
        "the quorum is back");
  }

  @Test
  void runCanBeSteppedAndItsNodesInspected() throws IOException {
    Printed stepped =
        swarmsimWithInput("to 2500ms\nshow m1\nback 3\nquit\n", "step", scenario(QUORUM_LOSS));

    assertShows(stepped, ExitCode.SUCCESS, "m1 at 0:02.", "up, member", "voters: m1 m2 m3");
    assertFalse(stepped.text().contains("swarm"), stepped.text());
    assertFalse(stepped.text().contains("error"), stepped.text());
  }

  @Test
  void itsChecksAreListed() {
    assertShows(swarmsim("list", "checks"), ExitCode.SUCCESS, "[swarm, kubernetes, kv]");
  }

  @Test
  void electionsAreExplained() throws IOException {
    assertShows(
        swarmsim("explain", scenario(QUORUM_LOSS), "elections"),
        ExitCode.SUCCESS,
        "votes yes",
        "won after");
  }

  @Test
  void campaignPassesWithTheMajorityRule() throws IOException {
    String file =
        scenario(
            "cluster: {orchestrator: kv, managers: 3}\n"
                + RANDOM
                + "liveness: {heal: 15s, converge-within: 10s}");

    assertShows(swarmsim("fuzz", file, "--seeds", "1.." + SEEDS, "--jobs", "1"), ExitCode.SUCCESS);
  }

  @Test
  void failureOfAnUnsafeRuleIsFoundAndShrunk() throws IOException {
    String file =
        scenario(
            """
            cluster: {orchestrator: kv, managers: 4, quorum-rule: half}
            steps:
              - {at: 1s, pause: m4, for: 200ms}
              - {at: 2s, partition: [[m1, m2], [m3, m4]], for: 10s}
              - {at: 3s, on: m1, kv: put colour blue, may-fail: true}
            """);
    Path small = directory.resolve("small.yaml");

    assertShows(
        swarmsim("fuzz", file, "--seeds", "1..2", "--jobs", "1"),
        ExitCode.CHECK_FAILED,
        "a majority is");
    assertShows(
        swarmsim("shrink", file, "--jobs", "1", "-o", small.toString()), ExitCode.CHECK_FAILED);

    String shrunk = Files.readString(small);
    assertTrue(shrunk.contains("orchestrator: kv") && shrunk.contains("quorum-rule: half"), shrunk);
    assertFalse(shrunk.contains("pause") || shrunk.contains("put colour"), shrunk);
    assertShows(swarmsim("run", small.toString()), ExitCode.SUCCESS);
  }

  @Test
  void runIsDrawnInNeutralWords() throws IOException {
    Path picture = directory.resolve("picture.svg");
    Path page = directory.resolve("page.html");
    String file = scenario(QUORUM_LOSS);

    assertShows(
        swarmsim("report", file, "--frame", "5s", "-o", picture.toString()), ExitCode.SUCCESS);
    assertShows(swarmsim("report", file, "-o", page.toString()), ExitCode.SUCCESS);

    assertTrue(Files.readString(picture).contains("Members up and connected: 1 of 3. Needed: 2."));
    assertTrue(Files.readString(page).contains("\"orchestrator\",\"\",\"kv\""));
    assertTrue(Files.readString(page).contains("3 members"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "steps: [{at: 1s, registry: down}] | \"registry\" needs containers, which the simulated"
            + " key-value store does not have",
        "steps: [{at: 1s, skip: 1h}] | \"skip\" needs quiet time",
        "steps: [{at: 1s, kv: drop all}] | the commands are get KEY and put KEY VALUE",
        "expect: {always: [one-task-per-slot]} | one-task-per-slot"
      })
  void whatItLacksIsRefused(String section, String error) throws IOException {
    assertShows(
        swarmsim("run", scenario("cluster: {orchestrator: kv, managers: 1}\n" + section)),
        ExitCode.INVALID_SCENARIO,
        error);
  }

  private String scenario(String body) throws IOException {
    return Files.writeString(
            directory.resolve("kv.yaml"), "scenario: 1\nname: kv\nends: 30s\n" + body)
        .toString();
  }

  private static Printed swarmsim(String... arguments) {
    return swarmsimWithInput("", arguments);
  }

  private static Printed swarmsimWithInput(String input, String... arguments) {
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    var context =
        new CliContext(
            new TreeMap<>(),
            false,
            false,
            false,
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            () -> false,
            "swarmsim");
    return new Printed(
        new Swarmsim(new WorldSimulator(), context).execute(out, out, arguments), text.toString());
  }

  private static void assertShows(Printed printed, int exitCode, String... texts) {
    assertEquals(exitCode, printed.exitCode(), printed.text());
    for (String text : texts) {
      assertTrue(printed.text().contains(text), text + " is missing from:\n" + printed.text());
    }
  }
}
