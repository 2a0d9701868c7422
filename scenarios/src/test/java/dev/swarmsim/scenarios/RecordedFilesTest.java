package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scenarios.ChangedBuild.Change;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A build with changed behaviour opens the runs, campaigns and Raft logs that commit 70f2199
 * stored.
 */
@Tag("slow")
@Tag("every-sample")
class RecordedFilesTest {
  private static final Path STORED = Path.of("../cli/src/test/resources/stored/70f2199");
  private static final Path RAFT = Path.of("../raft/src/test/resources/recorded/swl1-ssn1-70f2199");

  private static String classPath;

  @TempDir private static Path directory;

  /**
   * @param output what it printed, errors too
   */
  private record Printed(int exitCode, String output) {}

  @BeforeAll
  static void build() throws IOException {
    classPath =
        new ChangedBuild(
                new Change(
                    "DEBOUNCE_NANOS = TimeUnit.MILLISECONDS.toNanos\\(50\\)",
                    "DEBOUNCE_NANOS = 60_000_000"),
                new Change("setVersion\\(commitIndex\\)", "setVersion(commitIndex + 7)"))
            .compile();
  }

  @Test
  void replayNamesTheOtherVersionAndTheFirstDifference() throws Exception {
    Printed replayed = type("replay", STORED.resolve("run").toString());

    assertEquals(5, replayed.exitCode(), replayed.output());
    assertTrue(
        replayed.output().startsWith("recorded by another version: swarmsim 0.1.0-SNAPSHOT"),
        replayed.output());
    assertTrue(replayed.output().contains("first difference: event "), replayed.output());
  }

  @Test
  void recordedRunIsShownAsANewRun() throws Exception {
    Printed explained = type("explain", STORED.resolve("run").toString(), "web");

    assertEquals(0, explained.exitCode(), explained.output());
    assertTrue(
        explained.output().contains("this is a new run of the same scenario"), explained.output());
  }

  @Test
  void interruptedCampaignIsResumed() throws Exception {
    Path results = Files.createDirectories(directory.resolve("killed"));
    Files.copy(STORED.resolve("killed/results.jsonl"), results.resolve("results.jsonl"));

    Printed resumed =
        type(
            "fuzz",
            STORED.resolve("second.yaml").toString(),
            "--out",
            results.toString(),
            "--resume");

    assertEquals(1, resumed.exitCode(), resumed.output());
    assertTrue(
        resumed.output().contains("runs by build: 3 by swarmsim 0.1.0-SNAPSHOT; 5 by "),
        resumed.output());
  }

  @Test
  void shardsOfACampaignAreMerged() throws Exception {
    Printed merged =
        type(
            "fuzz",
            "--merge",
            STORED.resolve("shard0").toString(),
            STORED.resolve("shard1").toString());

    assertEquals(1, merged.exitCode(), merged.output());
    assertTrue(merged.output().contains("8 runs"), merged.output());
  }

  @Test
  void everyMembersLogIsRead() throws Exception {
    for (int member = 1; member <= 3; member++) {
      Printed log = type("wal", RAFT.resolve("key-values/member-" + member).toString());

      assertEquals(0, log.exitCode(), log.output());
    }
  }

  private static Printed type(String... arguments) throws IOException, InterruptedException {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                "dev.swarmsim.cli.Main"));
    Stream.of(arguments).forEach(command::add);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Printed(process.waitFor(), output);
  }
}
