package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FuzzCommandTest {
  @TempDir private Path folder;
  private Path holds;
  private Path breaks;
  private final Shell shell = new Shell(new WorldSimulator());

  @BeforeEach
  void writeScenarios() throws IOException {
    holds = scenario("holds", "leader exists");
    breaks = scenario("breaks", "leader == none");
  }

  private Path scenario(String name, String that) throws IOException {
    return Files.writeString(
        folder.resolve(name + ".yaml"),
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
  void aCampaignThatHoldsSaysHowManyRunsAndWhatItNeverReached() {
    var said = shell.type("fuzz", holds.toString());

    assertEquals(ExitCode.HELD, said.exitCode());
    assertTrue(said.out().startsWith("3 runs in "), said.out());
    assertTrue(
        said.out()
            .contains(
                "held 3, broken 0, unknown 0, not deterministic 0 of 1 run twice, internal errors"
                    + " 0"),
        said.out());
    assertTrue(said.out().contains("           3  election\n"), said.out());
    assertTrue(said.out().contains("  never       rollback (try more seeds"), said.out());
  }

  @Test
  void failuresAreGroupedAndEachGroupNamesTheCommandThatRepeatsIt() {
    var said = shell.type("fuzz", breaks.toString(), "--seeds", "5..7");

    assertEquals(ExitCode.CHECK_FAILED, said.exitCode());
    assertTrue(said.out().contains("\n3 x at TIME: leader == none"), said.out());
    assertTrue(said.out().contains("repeat with: swarmsim run " + breaks + " --seed "), said.out());
  }

  @Test
  void resultsAreKeptAndACampaignGoesOnWhereTheyEnd() throws IOException {
    String out = folder.resolve("results").toString();
    shell.type("fuzz", holds.toString(), "--seeds", "0..1", "--out", out);

    var said = shell.type("fuzz", holds.toString(), "--seeds", "0..3", "--out", out, "--resume");

    List<String> lines = Files.readAllLines(Path.of(out, "results.jsonl"));
    assertEquals(6, lines.size(), "four runs, and a header for each range of seeds");
    assertTrue(said.out().startsWith("2 runs in "), said.out());
    assertTrue(said.out().contains("\nincluding 2 earlier runs: held 4, "), said.out());
  }

  @Test
  void mergedResultsCountARunOnceAndNameFilesAndWhatNoRunReached() {
    String one = folder.resolve("one").toString();
    String two = folder.resolve("two").toString();
    shell.type("fuzz", breaks.toString(), "--seeds", "0..1", "--out", one);
    shell.type("fuzz", breaks.toString(), "--seeds", "1..2", "--out", two);

    var said = shell.type("fuzz", "--merge", one, two);

    assertEquals(ExitCode.CHECK_FAILED, said.exitCode());
    assertTrue(said.out().startsWith("3 runs in "), said.out());
    assertTrue(said.out().contains("repeat with: swarmsim run " + breaks + " --seed "), said.out());
    assertTrue(said.out().contains("  never       rollback (try more seeds"), said.out());
  }

  @Test
  void whatHoldsNoResultsIsNotMerged() throws IOException {
    String out = folder.resolve("one").toString();
    shell.type("fuzz", holds.toString(), "--out", out);
    Files.writeString(holds, Files.readString(holds).replace("ends: 5s", "ends: 6s"));
    String other = folder.resolve("other").toString();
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
  void aCampaignThatEndsBeforeItsLastSeedSaysWhy() {
    var said = shell.type("fuzz", breaks.toString(), "--failures", "1", "--jobs", "1");

    assertTrue(
        said.out().contains("\nstopped early: 1 runs failed; raise --failures to continue\n"),
        said.out());
  }

  @Test
  void eachFileOfAFolderIsRunWithItsOwnSeeds() throws IOException {
    Files.writeString(breaks, Files.readString(breaks).replace("seeds: 0..2", "seeds: 7..8"));

    var said = shell.type("fuzz", folder.toString());

    assertTrue(said.out().contains("held 3, broken 2"), said.out());
  }

  @Test
  void anEarlierCampaignIsNotWrittenOver() throws IOException {
    Path out = folder.resolve("kept");
    shell.type("fuzz", holds.toString(), "--out", out.toString());
    String kept = Files.readString(out.resolve("results.jsonl"));

    var said = shell.type("fuzz", holds.toString(), "--seeds", "7", "--out", out.toString());

    assertEquals(ExitCode.USAGE, said.exitCode());
    assertTrue(said.err().contains("add --resume to continue it"), said.err());
    assertEquals(kept, Files.readString(out.resolve("results.jsonl")));
  }

  @Test
  void resultsOfOtherScenariosAreNotMixed() {
    String out = folder.resolve("mixed").toString();
    shell.type("fuzz", holds.toString(), "--out", out);

    var said = shell.type("fuzz", breaks.toString(), "--out", out, "--resume");

    assertEquals(ExitCode.USAGE, said.exitCode());
    assertTrue(said.err().contains("its results belong to different scenarios"), said.err());
  }

  @Test
  void machinesAndGithubAreToldTheSame() {
    String json = shell.type("fuzz", breaks.toString(), "--format", "json").out();
    String xml = shell.type("fuzz", breaks.toString(), "--format", "junit").out();
    String github =
        new Shell(new WorldSimulator())
            .with("GITHUB_ACTIONS", "true")
            .type("fuzz", breaks.toString())
            .out();

    assertTrue(json.contains("\"broken\": 3"), json);
    assertTrue(json.contains("\"repeat\": \"swarmsim run "), json);
    assertTrue(xml.contains("<testsuite name=\"campaign\" tests=\"2\" failures=\"1\""), xml);
    assertTrue(github.contains("\n::error file=" + breaks + ",line=1,title=at TIME"), github);
  }

  @Test
  void underGithubAReportForMachinesStillStandsAlone() {
    var github = new Shell(new WorldSimulator()).with("GITHUB_ACTIONS", "true");

    var said = github.type("fuzz", breaks.toString(), "--format", "json");

    assertTrue(said.out().endsWith("}\n"), said.out());
    assertTrue(said.err().contains("::error file=" + breaks), said.err());
  }

  @Test
  void aCampaignThatWouldRunNothingIsRefusedAndDoesNotHold() {
    var failures = shell.type("fuzz", holds.toString(), "--failures", "0");
    var time = shell.type("fuzz", holds.toString(), "--time", "0s");

    assertEquals(ExitCode.USAGE, failures.exitCode(), failures.out());
    assertTrue(failures.err().contains("--failures must be at least 1"), failures.err());
    assertEquals(ExitCode.USAGE, time.exitCode(), time.out());
  }

  @Test
  void aFolderThatCannotBeMadeIsRefusedWithTheReason() {
    var said = shell.type("fuzz", holds.toString(), "--out", breaks.toString());
    var merged = shell.type("fuzz", "--merge", folder.toString());
    var recorded = shell.type("run", holds.toString(), "--record", "/proc/run");

    assertEquals(ExitCode.USAGE, said.exitCode());
    assertTrue(said.err().contains(": a file with that name already exists"), said.err());
    assertTrue(merged.err().contains(": no such file or directory"), merged.err());
    assertEquals(ExitCode.USAGE, recorded.exitCode());
    assertFalse(recorded.err().contains(": /proc/run\n"), recorded.err());
  }

  @Test
  void aReportThatCannotBeWrittenIsAMistakeAndNotASuccess() throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/full")));
    Path earlier = Files.writeString(folder.resolve("earlier.txt"), "earlier");

    var full = shell.type("run", holds.toString(), "--format", "junit", "-o", "/dev/full");
    var wrong = shell.type("fuzz", holds.toString(), "-o", earlier + "/report", "--jobs", "1");
    var refused =
        shell.type("report", holds.toString(), "-o", earlier.toString(), "--frame", "99h");

    assertEquals(ExitCode.USAGE, full.exitCode());
    assertTrue(full.err().contains("cannot write report \"/dev/full\": No space"), full.err());
    assertEquals(ExitCode.USAGE, wrong.exitCode());
    assertEquals(ExitCode.USAGE, refused.exitCode());
    assertEquals("earlier", Files.readString(earlier));
  }

  @Test
  void aKnownFailureThatNoLongerComesIsSaidToHold() throws IOException {
    Path mended =
        Files.writeString(
            folder.resolve("mended.yaml"),
            """
            scenario: 1
            name: mended
            cluster: {managers: 1}
            ends: 5s
            expect: {always: [one-leader-per-term]}
            verdict: {breaks: one-leader-per-term}
            """);

    var many = shell.type("fuzz", mended.toString(), "--seeds", "1");
    var one = shell.type("run", mended.toString());

    assertEquals(ExitCode.CHECK_FAILED, many.exitCode());
    assertTrue(many.out().contains("expected one-leader-per-term to break; it held"), many.out());
    assertEquals(ExitCode.CHECK_FAILED, one.exitCode());
    assertTrue(one.out().contains("every check held, but the scenario expects"), one.out());
  }

  @Test
  void mistakesAreNamed() {
    assertTrue(
        shell.type("fuzz", "--seeds", "9..1").err().contains("\"9..1\" is not a seed range"));
    assertTrue(shell.type("fuzz", "--shard", "4/4").err().contains("is not a shard"));
    assertEquals(ExitCode.USAGE, shell.type("fuzz", "--resume").exitCode());
    assertEquals(ExitCode.USAGE, shell.type("fuzz", "--jobs", "-1").exitCode());
    assertEquals(ExitCode.HELD, shell.type("fuzz", holds.toString(), "--jobs", "0").exitCode());
  }

  @Test
  void aCommitIsSeeds() {
    String commit = "85b2ee4000000000000000000000000000000000";

    assertEquals(0x85b2ee40000000L, new FuzzCommand.Ranges().convert(commit).first());
  }

  @Test
  void theCampaignThatShipsRunsWithoutAFile() {
    var said = shell.type("fuzz", "--seeds", "0..0", "--jobs", "1");

    assertTrue(said.out().startsWith("1 runs in "), said.out() + said.err());
  }
}
