package dev.swarmsim.cli.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
