package dev.swarmsim.cli.testing.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.campaign.ResultLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardsTest {
  @TempDir private Path directory;
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());
  private String condition = "leader exists";

  private String scenario() throws IOException {
    return Files.writeString(
            directory.resolve("one.yaml"),
            """
            scenario: 1
            name: one
            cluster: {managers: 1}
            seeds: -3..4
            ends: 5s
            expect: {at: [{time: 4s, that: "%s"}]}
            """
                .formatted(condition))
        .toString();
  }

  private TestTerminal.CommandResult shard(String shard, String... more) throws IOException {
    var words =
        new ArrayList<>(
            List.of("fuzz", scenario(), "-j1", "--shard", shard, "--shared", directory.toString()));
    words.addAll(List.of(more));
    return shell.type(words.toArray(String[]::new));
  }

  private TestTerminal.CommandResult merge(String format) {
    return shell.type("fuzz", "--merge", directory.toString(), "--format", format);
  }

  private void dropLastRun(String shard) throws IOException {
    Path file = directory.resolve(shard).resolve(ResultLog.FILE);
    List<String> lines = Files.readAllLines(file);
    Files.write(file, lines.subList(0, lines.size() - 1));
  }

  @Test
  void mergeIsUndecidedUntilAllShardsAreThere() throws IOException {
    shard("0/2");

    assertEquals(ExitCode.UNDECIDED, merge("text").exitCode());
    assertTrue(merge("text").out().contains("shard 1/2 of seeds -3..4 is missing (0 of 4 runs)"));
    assertTrue(merge("json").out().contains("\"shard\": \"1/2\""));
    assertTrue(merge("junit").out().contains("<error "));
    shard("1/2");
    assertEquals(ExitCode.SUCCESS, merge("text").exitCode());
  }

  @Test
  void shardIsUnfinishedUntilItIsResumed() throws IOException {
    shard("0/1");
    dropLastRun("shard-0-of-1");

    assertTrue(merge("text").out().contains("is unfinished (7 of 8 runs)"));
    shard("0/1", "--resume");
    assertEquals(ExitCode.SUCCESS, merge("text").exitCode());
  }

  @Test
  void missingShardMayBeSplitFurther() throws IOException {
    shard("0/2");
    shard("1/4");
    shard("3/4");

    assertEquals(ExitCode.SUCCESS, merge("text").exitCode());
  }

  @Test
  void moreSeedsForOneShardLeaveTheOtherIncomplete() throws IOException {
    shard("0/2");
    shard("1/2");
    shard("0/2", "--resume", "--seeds=-3..6");

    assertTrue(merge("text").out().contains("shard 1/2 of seeds -3..6 is missing (4 of 5 runs)"));
  }

  @Test
  void timeLimitCompletesAShardUnlessRunsWereLost() throws IOException {
    shard("0/1");
    shard("0/1", "--resume", "--seeds", "0..999999999", "--time", "1ms");
    assertEquals(ExitCode.SUCCESS, merge("text").exitCode());

    Path file = directory.resolve("shard-0-of-1").resolve(ResultLog.FILE);
    Files.write(
        file,
        Files.readAllLines(file).stream()
            .filter(line -> !line.contains("\"seed\":\"2\""))
            .toList());
    assertEquals(ExitCode.UNDECIDED, merge("text").exitCode());
  }

  @Test
  void failureOfOneShardStopsTheNext() throws IOException {
    condition = "leader == none";

    assertEquals(ExitCode.CHECK_FAILED, shard("0/3", "--failures", "1").exitCode());
    assertEquals(ExitCode.UNDECIDED, shard("1/3", "--failures", "1").exitCode());
    assertEquals(ExitCode.CHECK_FAILED, merge("text").exitCode());
    assertEquals(
        "1 of 8 runs, 1 failed; shards: 2 ended, 0 running or killed, 1 not started\n",
        shell.type("fuzz", "--status", directory.toString()).out());
  }
}
