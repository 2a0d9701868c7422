package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs and campaigns that an older version stored, opened by every command that takes them. */
class OlderFilesTest {
  private static final Path STORED = Path.of("src/test/resources/stored/70f2199");
  private static final String NEW_RUN = "recorded by another version: swarmsim 0.1.0-SNAPSHOT; ";

  @TempDir private Path folder;
  private final Shell shell = new Shell(new WorldSimulator());

  @BeforeEach
  void copy() throws IOException {
    try (Stream<Path> files = Files.walk(STORED)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = folder.resolve(STORED.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private String at(String name) {
    return folder.resolve(name).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "until"})
  void aRecordedRunIsReplayed(String run) {
    var said = shell.type("replay", at(run));

    assertEquals(ExitCode.HELD, said.exitCode(), said.out() + said.err());
    assertTrue(said.out().startsWith("recorded by another version: swarmsim 0.1.0"), said.out());
    assertTrue(said.out().contains("\nreplayed  "), said.out());
    assertEquals("", said.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "until", "failed"})
  void otherCommandsSayThatTheyShowANewRunAndCompareItsTrace(String run) {
    String page = at("page.html");
    var commands =
        List.of(
            List.of("report", at(run), "-o", page),
            List.of("explain", at(run), "elections"),
            List.of("inspect", at(run)),
            List.of("cause", at(run), "--rolls", "1", "--points", "2"),
            List.of("shrink", at(run), "--wall", "1s"));

    for (List<String> command : commands) {
      var said = shell.type(command.toArray(String[]::new));

      assertTrue(said.exitCode() <= ExitCode.CHECK_FAILED, command + said.err());
      assertTrue(said.err().startsWith(NEW_RUN), command + said.err());
      String comparison =
          run.equals("failed") ? "differs from the recording" : "matches the recorded trace ";
      assertTrue(said.err().contains("\nthe new run " + comparison), said.err());
    }
  }

  @Test
  void aWalkComparesTheTracesAtItsEnd() {
    var whole = shell.typing("to 1m\nquit\n").type("step", at("run"));
    var part = shell.typing("next\nquit\n").type("step", at("run"));

    assertTrue(whole.err().startsWith(NEW_RUN), whole.err());
    assertTrue(whole.err().contains("\nthe new run matches the recorded trace "), whole.err());
    assertFalse(part.err().contains("trace"), part.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "until", "failed"})
  void aLockFileIsStillAScenario(String run) {
    String lock = at(run + "/run.lock.yaml");

    var ran = shell.type("run", lock);
    var valid = shell.type("validate", lock);

    assertEquals(ExitCode.HELD, ran.exitCode(), ran.err());
    assertEquals("", ran.err());
    assertEquals("valid    " + lock + "\n", valid.out());
  }

  @Test
  void aRunWithAnElectionDiffersButFailsAgainUnderThePapersRules() throws IOException {
    var replayed = shell.type("replay", at("failed"));
    Path lock = folder.resolve("failed/run.lock.yaml");
    Files.writeString(lock, Files.readString(lock) + "settings: {election-rules: paper}\n");
    var ran = shell.type("run", lock.toString());

    assertEquals(ExitCode.REPLAY_DIFFERED, replayed.exitCode(), replayed.err());
    assertTrue(replayed.out().contains("first difference: event "), replayed.out());
    assertEquals(ExitCode.CHECK_FAILED, ran.exitCode(), ran.err());
    assertTrue(ran.out().contains("trace f7e706df7ff0e848"), ran.out());
  }

  /** The recorded hash stands for a version that behaves otherwise. */
  @Test
  void aRunThatIsAnotherByNowIsSaidToBeOne() throws IOException {
    Path lock = folder.resolve("run/run.lock.yaml");
    Files.writeString(
        lock, Files.readString(lock).replaceFirst("(# hash: +)[0-9a-f]+", "$10123456789abcdef"));

    var replayed = shell.type("replay", at("run"));
    var report = shell.type("report", at("run"), "-o", at("page.html"));

    assertEquals(ExitCode.REPLAY_DIFFERED, replayed.exitCode());
    assertTrue(replayed.out().startsWith("recorded by another version: "), replayed.out());
    assertEquals(ExitCode.HELD, report.exitCode());
    assertTrue(report.err().contains("the new run differs from the recording"), report.err());
    assertTrue(
        Files.readString(Path.of(at("page.html")))
            .contains("The new run differs from the recording"));
  }

  @Test
  void aKilledCampaignIsResumed() throws IOException {
    String scenario = at("second.yaml");

    var said = shell.type("fuzz", scenario, "--out", at("killed"), "--resume");
    var merged = shell.type("fuzz", "--merge", at("killed"));

    assertEquals(ExitCode.CHECK_FAILED, said.exitCode(), said.err());
    assertEquals("", said.err());
    assertTrue(said.out().contains("including 3 earlier runs: held 4, broken 4"), said.out());
    assertTrue(
        said.out().contains("runs by build: 3 by swarmsim 0.1.0-SNAPSHOT; 5 by "), said.out());
    assertEquals(10, Files.readAllLines(Path.of(at("killed"), "results.jsonl")).size());
    assertTrue(merged.out().contains("\nheld 4, broken 4"), merged.out());
  }

  @Test
  void theShardsOfACampaignAreMerged() {
    var said = shell.type("fuzz", "--merge", at("shard0"), at("shard1"));

    assertEquals(ExitCode.CHECK_FAILED, said.exitCode(), said.err());
    assertTrue(said.out().contains("\nheld 2, broken 6"), said.out());
    assertTrue(said.out().contains("\nruns by build: 8 by swarmsim 0.1.0-SNAPSHOT. "), said.out());
  }

  @Test
  void resultsWhoseScenarioCannotBeComparedCountOnlyOnDemand() throws IOException {
    Path scenario = folder.resolve("second.yaml");
    Files.writeString(scenario, Files.readString(scenario).replace("After the", "When the"));
    String[] resume = {
      "fuzz", scenario.toString(), "--out", at("killed"), "--resume", "--seeds", "0..2"
    };

    var refused = shell.type(resume);
    var told =
        shell.type(
            Stream.concat(Stream.of(resume), Stream.of("--same-scenarios")).toArray(String[]::new));

    assertEquals(ExitCode.USAGE, refused.exitCode());
    assertTrue(refused.err().contains("if it was not changed, add --same-scenarios"));
    assertEquals(ExitCode.CHECK_FAILED, told.exitCode(), told.err());
    assertTrue(told.out().startsWith("0 runs in "), told.out());
  }
}
