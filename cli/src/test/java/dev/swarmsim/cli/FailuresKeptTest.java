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

/** What a run leaves that nobody asked to record. */
class FailuresKeptTest {
  private static final String STORY =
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

  @TempDir private Path folder;
  private Path file;
  private Path failures;
  private Path kept;
  private Shell shell;

  @BeforeEach
  void aFailingStory() throws IOException {
    file = Files.writeString(folder.resolve("lost.yaml"), STORY);
    failures = folder.resolve("failures");
    kept = failures.resolve("a-swarm-without-its-majority-seed-7");
    shell = new Shell(new WorldSimulator()).with("SWARMSIM_FAILURES", failures.toString());
  }

  @Test
  void aFailingRunLeavesAFolderAndNamesTheCommandsThatTakeIt() throws IOException {
    var said = shell.type("run", file.toString());

    assertEquals(1, said.exitCode(), said.err());
    assertEquals("", said.err());
    assertEquals("saved in:    " + kept, said.line("saved"));
    assertEquals(List.of("result.json", "run.lock.yaml", "story.txt", "trace.txt"), names(kept));
    for (String command : List.of("replay", "step", "report", "shrink", "cause")) {
      assertTrue(said.out().contains("\n  swarmsim " + command + " " + kept), said.out());
    }
  }

  @Test
  void theCommandsThatAreNamedTakeTheFolder() {
    shell.type("run", file.toString());

    var replayed = shell.type("replay", kept.toString());
    var drawn = shell.type("report", kept.toString(), "-o", folder.resolve("run.html").toString());
    var shrunk = shell.type("shrink", kept.toString(), "--jobs", "1", "--wall", "20s");

    assertEquals(0, replayed.exitCode(), replayed.out() + replayed.err());
    assertEquals(1, drawn.exitCode(), drawn.err());
    assertEquals(1, shrunk.exitCode(), shrunk.err());
    assertTrue(shrunk.out().contains("verdict: {fails: "), shrunk.out());
  }

  @Test
  void aRunThatHoldsLeavesNothing() throws IOException {
    Files.writeString(file, STORY.replace("leader exists", "leader == none"));

    var said = shell.type("run", file.toString());

    assertEquals(0, said.exitCode(), said.out());
    assertFalse(Files.exists(failures));
  }

  @Test
  void everyFailingFileOfAFolderIsKept() throws IOException {
    Files.writeString(folder.resolve("other.yaml"), STORY.replace("name: a-", "name: another-"));

    var said = shell.type("run", folder.toString());

    assertEquals(1, said.exitCode());
    assertEquals(
        List.of("a-swarm-without-its-majority-seed-7", "another-swarm-without-its-majority-seed-7"),
        names(failures));
    assertTrue(said.out().contains("\n  shrink with: swarmsim shrink " + kept + "\n"), said.out());
  }

  @Test
  void aFolderThatCannotBeWrittenIsSaidAndTheVerdictStands() throws IOException {
    Files.writeString(failures, "a file in the way");

    var said = shell.type("run", file.toString());

    assertEquals(1, said.exitCode());
    assertTrue(said.err().startsWith("cannot record in \"" + kept + "\": "), said.err());
    assertTrue(said.err().endsWith("--failures DIR to save failures elsewhere\n"), said.err());
    assertTrue(said.out().contains("\n  swarmsim shrink " + file + " --seed 7 "), said.out());
  }

  @Test
  void offKeepsNothing() {
    var said = shell.type("run", file.toString(), "--failures", "off");

    assertEquals(1, said.exitCode());
    assertFalse(Files.exists(failures));
  }

  @Test
  void programsReadWhereItWasKept() {
    var said = shell.type("run", file.toString(), "--format", "json");

    assertTrue(said.out().contains("\"kept\": \"" + kept + "\""), said.out());
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }
}
