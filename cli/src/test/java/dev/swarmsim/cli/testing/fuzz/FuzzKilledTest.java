package dev.swarmsim.cli.testing.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Main;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.simulator.campaign.ResultLog;
import dev.swarmsim.simulator.campaign.RunRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills a campaign's process as {@code kill -9} does. */
@Tag("slow")
class FuzzKilledTest {
  private static final int SEEDS = 60;
  private static final int ENOUGH = 8;

  @TempDir private Path directory;

  @Test
  @Timeout(120)
  void killedCampaignKeepsFinishedResultsAndResumes() throws IOException, InterruptedException {
    writeScenario();
    Path results = directory.resolve("out").resolve("results.jsonl");

    List<RunRecord> finished = new ArrayList<>();
    Process killed = fuzz();
    while (killed.isAlive() && finished.size() < ENOUGH) {
      killed.waitFor(10, TimeUnit.MILLISECONDS);
      // The file exists before its header line is complete.
      if (Files.exists(results) && Files.readString(results).contains("\n")) {
        finished = read(results);
      }
    }
    killed.destroyForcibly().waitFor();
    int exit = fuzz("--resume").waitFor();

    List<RunRecord> all = read(results);
    assertTrue(finished.size() < SEEDS, "it was over before it was killed");
    assertEquals(0, exit);
    assertEquals(finished, all.subList(0, finished.size()));
    assertEquals(
        LongStream.range(0, SEEDS).boxed().toList(),
        all.stream().map(RunRecord::seed).sorted().toList());
  }

  /** A limit on the file size simulates a full disk. */
  @Test
  @Timeout(120)
  void campaignThatCannotStoreResultsStopsAndReports() throws IOException, InterruptedException {
    writeScenario();
    var limited = new ArrayList<>(List.of("sh", "-c", "ulimit -f 8 && exec \"$@\"", "sh"));
    limited.addAll(command());

    Process process =
        new ProcessBuilder(limited).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(ExitCode.USAGE, process.waitFor(), output);
    assertTrue(output.contains(" runs in "), output);
    assertTrue(output.contains("error: cannot save results in \"out/results.jsonl\": "), output);
  }

  private void writeScenario() throws IOException {
    Files.writeString(
        directory.resolve("quick.yaml"),
        """
        scenario: 1
        name: quick
        cluster: {managers: 3, workers: 2}
        network: {wire: direct}
        ends: 60s
        """);
  }

  private static List<RunRecord> read(Path results) throws IOException {
    var runs = new ArrayList<RunRecord>();
    ResultLog.read(results, (run, _) -> runs.add(run.result()));
    return runs;
  }

  private static List<String> command(String... more) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Main.class.getName(), "fuzz", "quick.yaml", "--out", "out", "-j", "2"));
    command.addAll(List.of("--seeds", "0.." + (SEEDS - 1)));
    command.addAll(List.of(more));
    return command;
  }

  private Process fuzz(String... more) throws IOException {
    return new ProcessBuilder(command(more))
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
