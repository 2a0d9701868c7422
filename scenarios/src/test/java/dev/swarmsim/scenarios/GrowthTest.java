package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Large worlds. Cost is measured in allocated bytes, which do not depend on the machine's speed.
 */
@Tag("slow")
class GrowthTest {
  /** The hashes also cover work that takes many transactions, which no shipped scenario has. */
  @ParameterizedTest
  @CsvSource({
    "CHURN, 30, 30, 3000, cca0b40202a33ca2",
    "EXPLAINED, 30, 30, 2000, c1ef6d1d12d8ac4e",
    "GLOBAL, 75, 300, 1500, 0943cea13c8480d6",
    "NAMED, 10, 10, 600, 51e84da5e59e307d",
    "STANDALONE, 1, 1, 400, 01a8202125dac5a2",
    "PARTITIONED, 200, 800, 800, cb4cda4d846ddb40",
    "REPORTED, 200, 800, 800, a6084cec86daff83",
    "STOPPED, 400, 1600, 1600, 639efeb2700337c9",
    "AWAITED, 50, 200, 40, 650ba3e6b5cb1f30"
  })
  void fourTimesTheTasksCostUnderFiveTimesAsMuch(
      GrowthRun.Work work, int fewWorkers, int workers, int tasks, String traceHash)
      throws ScenarioException {
    GrowthRun small = GrowthRun.measure(work, fewWorkers, tasks / 4);
    GrowthRun large = GrowthRun.measure(work, workers, tasks);

    assertEquals(traceHash, large.traceHash());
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
        Orchestrators.parser()
            .read(
                "many",
"""
scenario: 1
name: many
cluster: {managers: 3, workers: 3000}
network: {wire: direct}
""");

    WorldStage stage = WorldStage.open(scenario, 1);

    assertEquals(3003, stage.objects("m1").orElseThrow().all(ObjectKind.NODE).size());
  }
}
