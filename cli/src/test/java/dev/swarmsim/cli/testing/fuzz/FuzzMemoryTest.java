package dev.swarmsim.cli.testing.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Main;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.campaign.CampaignRun;
import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.campaign.LogHeader;
import dev.swarmsim.simulator.campaign.ResultLog;
import dev.swarmsim.simulator.campaign.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Merges the results of a long campaign in a process with a small heap. */
@Tag("slow")
class FuzzMemoryTest {
  private static final int RUNS = 200_000;

  @TempDir private Path directory;

  @Test
  @Timeout(120)
  void resultsOfManyRunsAreMergedInLittleMemory() throws IOException, InterruptedException {
    Path results = directory.resolve("results.jsonl");
    var source = LogHeader.Source.of(DefaultCampaign.NAME, DefaultCampaign.scenario());
    var header =
        new LogHeader(
            new Build("1.0", "1a2b3c4", "25"), new TreeMap<>(Map.of(DefaultCampaign.NAME, source)));
    try (ResultLog log = ResultLog.create(results, header)) {
      for (int seed = 0; seed < RUNS; seed++) {
        log.add(CampaignRun.of(held(seed)));
      }
    }

    Path output = directory.resolve("said.txt");
    int exit =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx32m",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "fuzz",
                "--merge",
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start()
            .waitFor();

    String text = Files.readString(output);
    assertEquals(ExitCode.SUCCESS, exit, text);
    assertTrue(text.startsWith("200,000 runs in "), text);
  }

  private static RunRecord held(long seed) {
    return new RunRecord(
        DefaultCampaign.NAME,
        seed,
        RunRecord.Verdict.HELD,
        Optional.empty(),
        "0123456789abcdef".repeat(4),
        1,
        1,
        1,
        false,
        new TreeMap<>(Map.of("election", 1L)));
  }
}
