package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.swarmsim.cli.Swarmsim;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Large worlds and long runs. Cost is measured in allocated bytes, which do not depend on the
 * machine's speed.
 */
@Tag("slow")
class GrowthTest {

  @SuppressWarnings("InlineFormatString") // It stands beside its steps.
  private static final String QUIET =
      """
      scenario: 1
      name: quiet
      cluster: {orchestrator: %s, managers: 3, workers: 3}
      ends: %dm
      expect:
        always: [{from: 1m, that: writable and running(web) == replicas(web) and answers(30080) == 6}]
      steps:
      """;

  private static final String SWARM_SITE =
      "- {at: 10s, docker: service create --name web --replicas 6 -p 30080:80 nginx}";

  private static final String KUBERNETES_SITE =
      """
      - {at: 10s, kubectl: create deployment web --image nginx --replicas 6}
      - {at: 10s, kubectl: create service nodeport web --tcp 80:80 --node-port 30080}
      """;

  /** The hashes also cover work that takes many transactions, which no shipped scenario has. */
  @ParameterizedTest
  @CsvSource({
    "CHURN, 30, 30, 3000",
    "EXPLAINED, 30, 30, 2000",
    "GLOBAL, 75, 300, 1500",
    "NAMED, 10, 10, 600",
    "STANDALONE, 1, 1, 400",
    "PARTITIONED, 200, 800, 800",
    "REPORTED, 200, 800, 800",
    "STOPPED, 400, 1600, 1600",
    "AWAITED, 50, 200, 40"
  })
  void fourTimesTheTasksCostUnderFiveTimesAsMuch(
      GrowthRun.Work work, int fewWorkers, int workers, int tasks)
      throws ScenarioException, IOException {
    GrowthRun small = GrowthRun.measure(work, fewWorkers, tasks / 4);
    GrowthRun large = GrowthRun.measure(work, workers, tasks);

    Path pinned = Path.of("src/test/resources/hashes", work + ".txt");
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(pinned, large.traceHash() + "\n");
    }
    assertEquals(
        Files.readString(pinned).strip(),
        large.traceHash(),
        "after a correction, run scripts/rewrite-hashes");
    assertTrue(large.allocatedBytes() < 5 * small.allocatedBytes(), small + " grew to " + large);
  }

  @Test
  void taskOnACrowdedNodeCostsNoMore() throws ScenarioException {
    GrowthRun spread = GrowthRun.measure(GrowthRun.Work.START, 20, 1500);
    GrowthRun crowded = GrowthRun.measure(GrowthRun.Work.START, 1, 1500);

    assertTrue(
        crowded.allocatedBytes() < 2 * spread.allocatedBytes(), spread + " grew to " + crowded);
  }

  @Test
  void thousandsOfWorkersJoinOnceEach() throws ScenarioException {
    var scenario =
        ScenarioRunner.reader()
            .read(
                "many",
"""
scenario: 1
name: many
cluster: {managers: 3, workers: 3000}
network: {wire: direct}
""");

    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(1), 0);

    assertEquals(
        3003,
        SwarmCluster.of(stage.cluster())
            .world()
            .objects("m1")
            .orElseThrow()
            .all(ObjectKind.NODE)
            .size());
  }

  /**
   * The limits are a quarter above what the commands allocate without an optimising compiler, which
   * can only lower that. An observer that works at each heartbeat exceeds them.
   */
  @ParameterizedTest
  @CsvSource({
    "kubernetes, run, 450",
    "kubernetes, report, 910",
    "swarm, run, 44",
    "swarm, report, 101"
  })
  void quietHourWithConditionsAllocatesLittle(
      String orchestrator, String command, int maxMiB, @TempDir Path directory) throws IOException {
    // The first run loads the classes. The next has all the work except for the hour.
    allocatedBytes(orchestrator, command, 2, directory);
    long startBytes = allocatedBytes(orchestrator, command, 2, directory);
    long hourMiB = (allocatedBytes(orchestrator, command, 62, directory) - startBytes) >> 20;

    assertTrue(hourMiB > 0 && hourMiB <= maxMiB, hourMiB + " MiB");
  }

  /** Runs a command as the launcher does, and so with its own observers. */
  private static long allocatedBytes(
      String orchestrator, String command, int minutes, Path directory) throws IOException {
    String steps = orchestrator.equals("swarm") ? SWARM_SITE : KUBERNETES_SITE;
    Path file =
        Files.writeString(
            directory.resolve("quiet.yaml"), QUIET.formatted(orchestrator, minutes) + steps);
    var context =
        new CliContext(
            new TreeMap<>(),
            false,
            false,
            false,
            InputStream.nullInputStream(),
            () -> false,
            "swarmsim");
    var text = new StringWriter();
    var output = new PrintWriter(text);
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = thread.getCurrentThreadAllocatedBytes();
    int exitCode =
        new Swarmsim(new WorldSimulator(), context)
            .execute(
                output,
                output,
                command,
                file.toString(),
                "-o",
                directory.resolve(command.equals("run") ? "log.txt" : "page.html").toString());
    assertEquals(0, exitCode, text::toString);
    return thread.getCurrentThreadAllocatedBytes() - before;
  }
}
