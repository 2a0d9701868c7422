package dev.swarmsim.cli.testing.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.swarmsim.cli.Golden;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FuzzCommandTest {
  @TempDir private Path directory;
  private Path holds;
  private Path breaks;
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @BeforeEach
  void writeScenarios() throws IOException {
    holds = scenario("holds", "leader exists");
    breaks = scenario("breaks", "leader == none");
  }

  private Path scenario(String name, String that) throws IOException {
    return Files.writeString(
        directory.resolve(name + ".yaml"),
        """
        scenario: 1
        name: %s
        cluster: {managers: 1}
        network: {wire: direct}
        seeds: 0..2
        ends: 5s
        expect:
          at: [{time: 4s, that: "%s"}]
          sometimes: [election, rollback]
        """
            .formatted(name, that));
  }

  @Test
  void passingCampaignReportsRunsAndUnreachedMarks() {
    var result = shell.type("fuzz", holds.toString());

    assertEquals(ExitCode.SUCCESS, result.exitCode());
    assertTrue(result.out().startsWith("3 runs in "), result.out());
    Golden.check("campaign.txt", result.out().substring(result.out().indexOf('\n') + 1));
  }

  @Test
  void campaignIsUndecidedIfItsFaultsComeAfterAllExpectations() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("late.yaml"),
            """
            scenario: 1
            name: late
            cluster: {managers: 1, workers: 1}
            random: {during: 30s..40s, pick: 1, from: [pause]}
            expect: {eventually: [{after: 5s, within: 1m, that: writable}]}
            """);
    String out = directory.resolve("results").toString();

    var result = shell.type("fuzz", file.toString(), "--seeds", "1..2", "--out", out);

    assertEquals(ExitCode.UNDECIDED, result.exitCode(), result.out());
    assertTrue(result.out().contains("before the first random fault"), result.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          from: [pause], commands: ["service scale -d web=2"]    | web | 0 | passed 4
          from: [pause], commands: ["service scale -d wbe=2"]    | web | 6 | service wbe not found
          from: [{die: wbe}], commands: ["node ls"]              | web | 6 | any random fault
          from: [pause], commands: ["service scale -d web=2"]    | wbe | 6 | there never was a service "wbe"
          from: [pause], commands: ["service scale -d wbe=2"], may-be-untested: true | web | 0 | passed 4
          from: [pause], commands: ["service create -d --name d{1..2} nginx"] | d1 | 0 | of the passed runs left
          """)
  void campaignIsUndecidedIfNoRunHasTestedSomething(
      String random, String name, int exitCode, String text) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("drawn.yaml"),
            """
            scenario: 1
            name: drawn
            cluster: {managers: 1, workers: 1}
            steps: [{at: 5s, docker: service create -d --name web nginx}]
            random: {during: 10s..20s, operations: 1, %s}
            expect: {never: [{that: running(%s) > 9}]}
            """
                .formatted(random, name));
    String out = directory.resolve("results").toString();

    var result = shell.type("fuzz", file.toString(), "--seeds", "1..4", "--out", out);

    assertEquals(exitCode, result.exitCode(), result.out() + result.err());
    assertTrue(result.out().contains(text), result.out());
    assertEquals(exitCode, shell.type("fuzz", "--merge", out).exitCode());
  }

  @Test
  void failuresAreGroupedWithACommandToRepeatEach() {
    var result = shell.type("fuzz", breaks.toString(), "--seeds", "5..7");

    assertEquals(ExitCode.CHECK_FAILED, result.exitCode());
    assertTrue(result.out().contains("\n3 x at TIME: leader == none"), result.out());
    assertTrue(
        result.out().contains("repeat with: swarmsim run " + breaks + " --seed "), result.out());
  }

  @Test
  void campaignResumesAfterItsStoredResults() throws IOException {
    String out = directory.resolve("results").toString();
    shell.type("fuzz", holds.toString(), "--seeds", "0..1", "--out", out);

    var result = shell.type("fuzz", holds.toString(), "--seeds", "0..3", "--out", out, "--resume");

    List<String> lines = Files.readAllLines(Path.of(out, "results.jsonl"));
    assertEquals(6, lines.size(), "four runs, and a header for each range of seeds");
    assertTrue(result.out().startsWith("2 runs in "), result.out());
    assertTrue(result.out().contains("\nincluding 2 earlier runs: passed 4, "), result.out());
  }

  @Test
  void mergeCountsARunOnceAndListsFilesAndUnreachedMarks() {
    String one = directory.resolve("one").toString();
    String two = directory.resolve("two").toString();
    shell.type("fuzz", breaks.toString(), "--seeds", "0..1", "--out", one);
    shell.type("fuzz", breaks.toString(), "--seeds", "1..2", "--out", two);

    var result = shell.type("fuzz", "--merge", one, two);

    assertEquals(ExitCode.CHECK_FAILED, result.exitCode());
    assertTrue(result.out().startsWith("3 runs in "), result.out());
    assertTrue(
        result.out().contains("repeat with: swarmsim run " + breaks + " --seed "), result.out());
    assertTrue(result.unpadded().contains("never rollback (try more seeds"), result.out());
  }

  @Test
  void fileWithoutResultsIsNotMerged() throws IOException {
    String out = directory.resolve("one").toString();
    shell.type("fuzz", holds.toString(), "--out", out);
    Files.writeString(holds, Files.readString(holds).replace("ends: 5s", "ends: 6s"));
    String other = directory.resolve("other").toString();
    shell.type("fuzz", holds.toString(), "--out", other);

    var nothing = shell.type("fuzz", "--merge");
    var scenario = shell.type("fuzz", "--merge", holds.toString());
    var changed = shell.type("fuzz", "--merge", out, other);

    assertEquals(ExitCode.USAGE, nothing.exitCode());
    assertEquals(ExitCode.USAGE, scenario.exitCode());
    assertTrue(scenario.err().contains("not a results file"), scenario.err());
    assertEquals(ExitCode.USAGE, changed.exitCode());
    assertTrue(
        changed.err().contains("its scenario \"holds\" differs from the one"), changed.err());
  }

  @Test
  void campaignThatEndsBeforeItsLastSeedSaysWhy() {
    var result = shell.type("fuzz", breaks.toString(), "--failures", "1", "--jobs", "1");

    assertTrue(
        result.out().contains("\nstopped early: 1 run failed; raise --failures to continue\n"),
        result.out());
  }

  @Test
  void eachFileOfADirectoryIsRunWithItsOwnSeeds() throws IOException {
    Files.writeString(breaks, Files.readString(breaks).replace("seeds: 0..2", "seeds: 7..8"));

    var result = shell.type("fuzz", directory.toString());

    assertTrue(result.out().contains("passed 3, failed 2"), result.out());
  }

  @Test
  void earlierCampaignIsNotOverwritten() throws IOException {
    Path out = directory.resolve("kept");
    shell.type("fuzz", holds.toString(), "--out", out.toString());
    String kept = Files.readString(out.resolve("results.jsonl"));

    var result = shell.type("fuzz", holds.toString(), "--seeds", "7", "--out", out.toString());

    assertEquals(ExitCode.USAGE, result.exitCode());
    assertTrue(result.err().contains("add --resume to continue it"), result.err());
    assertEquals(kept, Files.readString(out.resolve("results.jsonl")));
  }

  @Test
  void resultsOfOtherScenariosAreNotMixed() {
    String out = directory.resolve("mixed").toString();
    shell.type("fuzz", holds.toString(), "--out", out);

    var result = shell.type("fuzz", breaks.toString(), "--out", out, "--resume");

    assertEquals(ExitCode.USAGE, result.exitCode());
    assertTrue(result.err().contains("its results belong to different scenarios"), result.err());
  }

  @Test
  void jsonAndGithubReportsAgree() {
    String json = shell.type("fuzz", breaks.toString(), "--format", "json").out();
    String xml = shell.type("fuzz", breaks.toString(), "--format", "junit").out();
    String github =
        new TestTerminal(new WorldSimulator())
            .with("GITHUB_ACTIONS", "true")
            .type("fuzz", breaks.toString())
            .out();

    assertTrue(json.contains("\"broken\": 3"), json);
    assertTrue(json.contains("\"repeat\": \"swarmsim run "), json);
    assertTrue(xml.contains("<testsuite name=\"campaign\" tests=\"2\" failures=\"1\""), xml);
    assertTrue(github.contains("\n::error file=" + breaks + ",line=1,title=at TIME"), github);
  }

  @Test
  void machineReadableReportStaysCleanUnderGithub() {
    var github = new TestTerminal(new WorldSimulator()).with("GITHUB_ACTIONS", "true");

    var result = github.type("fuzz", breaks.toString(), "--format", "json");

    assertTrue(result.out().endsWith("}\n"), result.out());
    assertTrue(result.err().contains("::error file=" + breaks), result.err());
  }

  @Test
  void campaignWithoutRunsIsRejected() {
    var failures = shell.type("fuzz", holds.toString(), "--failures", "0");
    var time = shell.type("fuzz", holds.toString(), "--time", "0s");

    assertEquals(ExitCode.USAGE, failures.exitCode(), failures.out());
    assertTrue(failures.err().contains("--failures must be at least 1"), failures.err());
    assertEquals(ExitCode.USAGE, time.exitCode(), time.out());
  }

  @Test
  void directoryThatCannotBeCreatedIsRejectedWithTheReason() {
    var result = shell.type("fuzz", holds.toString(), "--out", breaks.toString());
    var merged = shell.type("fuzz", "--merge", directory.toString());
    var recorded = shell.type("run", holds.toString(), "--record", "/proc/run");

    assertEquals(ExitCode.USAGE, result.exitCode());
    assertTrue(result.err().contains(": a file with that name already exists"), result.err());
    assertTrue(merged.err().contains(": no such file or directory"), merged.err());
    assertEquals(ExitCode.USAGE, recorded.exitCode());
    assertFalse(recorded.err().contains(": /proc/run\n"), recorded.err());
  }

  @Test
  void unwritableReportIsAnError() throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/full")));
    Path earlier = Files.writeString(directory.resolve("earlier.txt"), "earlier");

    var full = shell.type("run", holds.toString(), "--format", "junit", "-o", "/dev/full");
    var wrong = shell.type("fuzz", holds.toString(), "-o", earlier + "/report", "--jobs", "1");
    var rejected =
        shell.type("report", holds.toString(), "-o", earlier.toString(), "--frame", "99h");

    assertEquals(ExitCode.USAGE, full.exitCode());
    assertTrue(full.err().contains("cannot write report \"/dev/full\": No space"), full.err());
    assertEquals(ExitCode.USAGE, wrong.exitCode());
    assertEquals(ExitCode.USAGE, rejected.exitCode());
    assertEquals("earlier", Files.readString(earlier));
  }

  @Test
  void knownFailureThatIsGoneIsReportedAsPassed() throws IOException {
    Path fixed =
        Files.writeString(
            directory.resolve("fixed.yaml"),
            """
            scenario: 1
            name: mended
            cluster: {managers: 1}
            ends: 5s
            expect: {always: [one-leader-per-term]}
            verdict: {breaks: one-leader-per-term}
            """);

    var many = shell.type("fuzz", fixed.toString(), "--seeds", "1");
    var one = shell.type("run", fixed.toString());

    assertEquals(ExitCode.CHECK_FAILED, many.exitCode());
    assertTrue(many.out().contains("expected one-leader-per-term to break; it held"), many.out());
    assertEquals(ExitCode.CHECK_FAILED, one.exitCode());
    assertTrue(one.out().contains("no check failed, but the scenario expects"), one.out());
  }

  @Test
  void userErrorsAreReported() {
    assertTrue(
        shell.type("fuzz", "--seeds", "9..1").err().contains("\"9..1\" is not a seed range"));
    assertTrue(shell.type("fuzz", "--shard", "4/4").err().contains("is not a shard"));
    assertEquals(ExitCode.USAGE, shell.type("fuzz", "--resume").exitCode());
    assertEquals(ExitCode.USAGE, shell.type("fuzz", "--jobs", "-1").exitCode());
    assertEquals(ExitCode.SUCCESS, shell.type("fuzz", holds.toString(), "--jobs", "0").exitCode());
  }

  @Test
  void commitIdSelectsTheSeeds() {
    String commit = "85b2ee4000000000000000000000000000000000";

    assertEquals(0x85b2ee40000000L, new FuzzCommand.Ranges().convert(commit).first());
  }

  @Test
  void builtInCampaignRunsWithoutAFile() {
    var result = shell.type("fuzz", "--seeds", "0..0", "--jobs", "1");

    assertTrue(result.out().startsWith("1 run in "), result.out() + result.err());
  }
}
