package dev.swarmsim.cli.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that a failing run leaves without {@code --record}. */
class FailureDirectoryTest {
  private static final String SCENARIO =
      """
      scenario: 1
      name: a-swarm-without-its-majority
      seed: 7
      cluster: {managers: 3}
      network: {wire: direct}
      steps:
        - {at: 10s, crash: minority}
        - {at: 12s, crash: leader}
      expect:
        at: [{time: 24s, that: leader exists}]
      ends: 25s
      """;

  @TempDir private Path directory;
  private Path file;
  private Path failures;
  private Path kept;
  private TestTerminal shell;

  @BeforeEach
  void writeFailingScenario() throws IOException {
    file = Files.writeString(directory.resolve("lost.yaml"), SCENARIO);
    failures = directory.resolve("failures");
    kept = failures.resolve("a-swarm-without-its-majority-seed-7");
    shell = new TestTerminal(new WorldSimulator()).with("SWARMSIM_FAILURES", failures.toString());
  }

  @Test
  void failingRunLeavesADirectoryAndPrintsCommandsForIt() throws IOException {
    var result = shell.type("run", file.toString());

    assertEquals(1, result.exitCode(), result.err());
    assertEquals("", result.err());
    assertEquals("saved in:    " + kept, result.line("saved"));
    assertEquals(List.of("result.json", "run.lock.yaml", "story.txt", "trace.txt"), names(kept));
    for (String command : List.of("replay", "step", "report", "shrink", "cause")) {
      assertTrue(result.out().contains("\n  swarmsim " + command + " " + kept), result.out());
    }
  }

  @Test
  void printedCommandsAcceptTheDirectory() {
    shell.type("run", file.toString());

    var replayed = shell.type("replay", kept.toString());
    var drawn =
        shell.type("report", kept.toString(), "-o", directory.resolve("run.html").toString());
    var shrunk = shell.type("shrink", kept.toString(), "--jobs", "1", "--wall", "20s");

    assertEquals(0, replayed.exitCode(), replayed.out() + replayed.err());
    assertEquals(1, drawn.exitCode(), drawn.err());
    assertEquals(1, shrunk.exitCode(), shrunk.err());
    assertTrue(shrunk.out().contains("verdict: {fails: "), shrunk.out());
  }

  @Test
  void passingRunLeavesNoFiles() throws IOException {
    Files.writeString(file, SCENARIO.replace("leader exists", "leader == none"));

    var result = shell.type("run", file.toString());

    assertEquals(0, result.exitCode(), result.out());
    assertFalse(Files.exists(failures));
  }

  @Test
  void everyFailingFileOfADirectoryIsKept() throws IOException {
    Files.writeString(
        directory.resolve("other.yaml"), SCENARIO.replace("name: a-", "name: another-"));

    var result = shell.type("run", directory.toString());

    assertEquals(1, result.exitCode());
    assertEquals(
        List.of("a-swarm-without-its-majority-seed-7", "another-swarm-without-its-majority-seed-7"),
        names(failures));
    assertTrue(
        result.out().contains("\n  shrink with: swarmsim shrink " + kept + "\n"), result.out());
  }

  @Test
  void unwritableDirectoryIsReportedAndKeepsTheVerdict() throws IOException {
    Files.writeString(failures, "a file in the way");

    var result = shell.type("run", file.toString());

    assertEquals(1, result.exitCode());
    assertTrue(result.err().startsWith("cannot record in \"" + kept + "\": "), result.err());
    assertTrue(result.err().endsWith("--failures DIR to save failures elsewhere\n"), result.err());
    assertTrue(result.out().contains("\n  swarmsim shrink " + file + " --seed 7 "), result.out());
  }

  @Test
  void offKeepsNothing() {
    var result = shell.type("run", file.toString(), "--failures", "off");

    assertEquals(1, result.exitCode());
    assertFalse(Files.exists(failures));
  }

  @Test
  void jsonNamesTheDirectoryOfTheFailure() {
    var result = shell.type("run", file.toString(), "--format", "json");

    assertTrue(result.out().contains("\"kept\": \"" + kept + "\""), result.out());
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }

  private void writeScenarioWithSecret(String lastStep) throws IOException {
    Files.writeString(directory.resolve("token"), "walnut-ferry-0419\n");
    Files.writeString(
        directory.resolve("stack.yml"),
        "services: {api: {image: nginx, secrets: [token]}}\nsecrets: {token: {file: token}}\n");
    Files.writeString(
        file,
        """
        scenario: 1
        name: api
        cluster: {managers: 1}
        steps:
          - {at: 2s, docker: stack deploy -c stack.yml app}
          - {at: 30s, shell: docker exec $(docker ps -q) cat /run/secrets/token, %s}
        """
            .formatted(lastStep));
    kept = failures.resolve("api-seed-42");
  }

  @Test
  void failureIsKeptAndRepeatedWithoutItsSecret() throws IOException {
    writeScenarioWithSecret("lacks: walnut-ferry-0419");

    assertEquals(1, shell.type("run", file.toString()).exitCode());

    for (String name : names(kept)) {
      assertFalse(Files.readString(kept.resolve(name)).contains("walnut"), name);
    }
    assertEquals(0, shell.type("replay", kept.toString()).exitCode());
    assertEquals(1, shell.type("run", kept.resolve("run.lock.yaml").toString()).exitCode());
  }

  @Test
  void failureThatNeedsItsSecretIsKeptOnlyOnRequest() throws IOException {
    writeScenarioWithSecret("lacks: walnut");
    Path asked = directory.resolve("asked");

    var result = shell.type("run", file.toString());
    shell.type("run", file.toString(), "--record", asked.toString());

    assertTrue(result.err().contains("the run is not saved"), result.err());
    assertFalse(Files.exists(failures));
    Path lock = asked.resolve("run.lock.yaml");
    assertTrue(Files.readString(lock).contains("walnut-ferry-0419"));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(lock)));
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(asked)));
  }

  @Test
  void campaignWithASecretIsResumedOnlyIfItIsUnchanged() throws IOException {
    writeScenarioWithSecret("lacks: walnut-ferry-0419");
    String[] fuzz = {"fuzz", file.toString(), "--seeds=0..0", "--out=" + failures, "--resume"};

    assertEquals(1, shell.type(fuzz).exitCode());
    assertEquals(1, shell.type(fuzz).exitCode());
    assertFalse(Files.readString(failures.resolve("results.jsonl")).contains("walnut"));

    writeScenarioWithSecret("lacks: walnut-ferry-0420");
    assertTrue(shell.type(fuzz).err().contains("has changed"));
  }
}
