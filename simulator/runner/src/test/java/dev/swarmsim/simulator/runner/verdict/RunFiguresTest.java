package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.RunTable;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.diagnosis.ReasonWatch;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run says of its downtime, its drains, and a workload that is short. */
class RunFiguresTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);

  private static RunResult run(String text, Observer observer) throws ScenarioException {
    return ScenarioRunner.run(
        ScenarioRunner.reader().read("test", "scenario: 1\nname: test\n" + text),
        RunOptions.DEFAULT.withSeed(SEED).watchedBy(observer));
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void tableOfDowntimeHasTheTimeWithoutWrites(String orchestrator) throws ScenarioException {
    var tables = new ArrayList<RunTable>();

    RunResult result =
        run(
            """
            cluster: {orchestrator: %s, managers: 3}
            steps: [{at: 30s, crash: [m1, m2]}]
            ends: 150s
            expect: {seen: [{time: 30s, that: not writable}]}
            """
                .formatted(orchestrator),
            new Observer() {

              @Override
              public void tabulated(RunTable table) {
                tables.add(table);
              }
            });

    // A run ends with its last event, and a swarm without a quorum has few.
    String lasted =
        Prose.duration(TimeUnit.SECONDS.toNanos(Math.round(result.virtualNanos() / 1e9) - 30));
    assertEquals(
        List.of("writes to the cluster", "-", lasted, "blocked"),
        tables.getLast().rows().getLast());
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, docker: service create -d --name web nginx, docker: node update --availability drain",
    "kubernetes, kubectl: create deployment web --image nginx, kubectl: drain --timeout 30s"
  })
  void onlyTheDrainThatEvictsNothingSaysSo(String orchestrator, String create, String drain)
      throws ScenarioException {
    boolean swarm = orchestrator.equals("swarm");
    String text =
        """
        cluster: {orchestrator: %s, managers: 1, workers: 2}
        steps:
          - {at: 10s, %s w2}
          - {at: 20s, %s}
          - {at: 40s, %s w1}
        """
            .formatted(
                orchestrator,
                drain,
                swarm ? create.replace("web", "web --constraint node.role==worker") : create,
                drain);

    assertLinesMatch(
        List.of("the drain of w2 evicts nothing.*"), run(text, new ReasonWatch()).findings());
  }

  @Test
  void drainThatABudgetBlocksIsTheReasonWhyAPodStays() throws ScenarioException {
    var reasons = new ReasonWatch();

    var _ =
        run(
            """
            cluster: {orchestrator: kubernetes, managers: 1, workers: 1}
            steps:
              - {at: 10s, kubectl: create deployment web --image nginx}
              - {at: 10s, kubectl: create poddisruptionbudget web --selector app=web --min-available 1}
              - {at: 30s, kubectl: drain w1 --timeout 10s, may-fail: true}
            expect: {at: [{time: 1m, that: running(web on w1) == 0}]}
            """,
            reasons);

    assertEquals("not-evicted", reasons.failures().getFirst().key());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"-p mode=host,published=80,target=80|unplaced", "--reserve-cpu 999|no-room"})
  void onlyResourcesAreRoom(String option, String reason) throws ScenarioException {
    var reasons = new ReasonWatch();

    var _ =
        run(
            """
            cluster: {managers: 1}
            steps: [{at: 10s, docker: "service create -d --name web --replicas 2 %s nginx"}]
            expect: {at: [{time: 1m, that: ready(web) == 2}]}
            """
                .formatted(option),
            reasons);

    assertEquals(reason, reasons.failures().getFirst().key());
  }
}
