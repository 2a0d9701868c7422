package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.BrokenMembers;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.Transaction;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.shrink.DirectExecutor;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.shrink.ResolvedScenarios;
import dev.swarmsim.simulator.runner.shrink.ShrinkDeadline;
import dev.swarmsim.simulator.runner.shrink.ShrinkResult;
import dev.swarmsim.simulator.runner.shrink.Shrinker;
import dev.swarmsim.simulator.runner.shrink.Trial;
import dev.swarmsim.simulator.runner.shrink.WorldTrial;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.LivenessPlan;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.simulator.swarm.LeaderLoops;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs that fail because of a planted bug shrink to a few faults. The budget is a number of runs,
 * so that it does not depend on the machine's speed.
 */
@Tag("slow")
class ShrinkPlantedBugsTest {
  private static final int BUDGET = 100;
  private static final int A_HANDFUL = 3;
  private static final long SECOND = 1_000_000_000L;

  /** A restart that is forgotten: what a lost worker ran is not run elsewhere. */
  static RunOptions lostRestart() {
    var bug =
        new SwarmBug("replicated: restart tasks") {
          @Override
          void create(Transaction store, Task task) {
            // Forgotten.
          }
        };
    return RunOptions.DEFAULT.with(new LeaderLoops(bug.loops()));
  }

  /** A busy scenario in which a swarm loses a worker, among many other faults. */
  static ScenarioSpec aWorkerIsLost() throws ScenarioException {
    return ScenarioRunner.reader()
        .read(
            "story",
            """
            scenario: 1
            name: a-worker-is-lost
            cluster: {managers: 3, workers: 3}
            network: {wire: direct}
            steps:
              - {at: 11s, on: m1, docker: service create --detach --name web --replicas 5 nginx}
              - {at: 12s, on: m1, docker: service create --detach --name agent --mode global nginx}
              - {at: 17s, reset: m2}
              - {at: 21s, slow: w3, factor: 7, for: 20s}
              - {at: 23s, id: far, delay: m3, by: 10ms..90ms}
              - {at: 31250ms, crash: w1}
              - {at: 33s, pause: one-follower, for: 3s}
              - {at: 40s, on: m1, docker: service scale --detach web=6, may-fail: true}
              - {at: 52s, heal: far}
              - {at: 60s, isolate: w2, for: 2s}
              - {at: 70s, on: m1, docker: service ls}
              - {at: 100s, kill: m3, for: 5s}
              - {at: 140s, on: m1, docker: service create --detach --name late nginx, may-fail: true}
            expect:
              eventually: [{after: 30s, within: 60s, that: leader exists}]
            """);
  }

  private static ShrinkResult shrunk(ScenarioSpec scenario, RunOptions options) {
    var trial = new WorldTrial(ScenarioRunner::run, options);
    var runs = new AtomicLong();
    Trial counted =
        candidate -> {
          runs.incrementAndGet();
          return trial.run(candidate);
        };
    var workers =
        new OrderedExecutor(
            new DirectExecutor(), 1, new ShrinkDeadline(runs::get, BUDGET, () -> false));
    return new Shrinker(
            counted,
            from -> ResolvedScenarios.of(from, ScenarioRunner::run, options),
            (from, _) -> FailureExplainer.keptSteps(from, options, workers),
            ScenarioRunner.reader(),
            workers,
            _ -> {})
        .shrink(scenario)
        .orElseThrow();
  }

  private static void assertShrinks(String check, ScenarioSpec scenario, RunOptions options)
      throws ScenarioException {
    assertShrinks(new ExpectedVerdict.Breaks(check), shrunk(scenario, options), options);
  }

  private static void assertShrinks(
      ExpectedVerdict verdict, ShrinkResult shrunk, RunOptions options) throws ScenarioException {
    String text = ScenarioWriter.write(shrunk.scenario());
    assertEquals(verdict, shrunk.scenario().verdict(), text);
    assertTrue(shrunk.after().faults() <= A_HANDFUL, text);
    assertTrue(shrunk.steady(), text);
    ScenarioSpec kept = ScenarioRunner.reader().read("kept.yaml", text);
    assertTrue(ScenarioRunner.run(kept, options).held(), text);
  }

  @Test
  void staleLogVoteShrinksToAFewFaults() throws ScenarioException {
    assertShrinks(
        "leader-completeness",
        ChaosScenario.draw(7, 5, QuorumRule.MAJORITY),
        RunOptions.DEFAULT.withMembers(BrokenMembers.votingForStaleLogs()));
  }

  @Test
  void halfQuorumShrinksToAFewFaults() throws ScenarioException {
    assertShrinks(
        "committed-on-majority", ChaosScenario.draw(1, 4, QuorumRule.HALF), RunOptions.DEFAULT);
  }

  @Test
  void lostRestartShrinksToAFewFaults() throws ScenarioException {
    assertShrinks("services-are-whole", aWorkerIsLost(), lostRestart());
  }

  @Test
  void livenessFailureShrinksToAFewFaults() throws ScenarioException {
    LivenessPlan soon =
        new LivenessPlan(150 * SECOND, LivenessPlan.Core.RANDOM_MAJORITY, 60 * SECOND, false, 0);
    Expectations safe =
        ScenarioRunner.reader()
            .read(
                "safe",
                """
                scenario: 1
                name: a
                cluster: {managers: 1}
                expect: {always: [one-leader-per-term]}
                """)
            .expect();
    ScenarioSpec original =
        aWorkerIsLost()
            .but()
            .expect(safe)
            .liveness(Optional.of(soon))
            .endsNanos(220 * SECOND)
            .build();

    ShrinkResult shrunk = shrunk(original, lostRestart());

    assertEquals("liveness", shrunk.failure().check());
    assertShrinks(new ExpectedVerdict.Fails(shrunk.failure().signature()), shrunk, lostRestart());
  }
}
