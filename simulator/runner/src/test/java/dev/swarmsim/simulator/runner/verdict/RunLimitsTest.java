package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.stage.ClusterFormationException;
import dev.swarmsim.simulator.scenario.Limits;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs that are long, and swarms that do not form. */
class RunLimitsTest {
  @Test
  void defaultEventLimitAppliesToEachDay() {
    var budget = new EventBudget(Limits.STANDARD, 1);
    for (long day = 1; day <= 400; day++) {
      assertFalse(budget.isExceeded(TimeUnit.DAYS.toNanos(day), day * 1_000_000));
    }
    assertTrue(budget.isExceeded(TimeUnit.DAYS.toNanos(400), 450_000_001));
  }

  @Test
  void explicitEventLimitAppliesToTheWholeRun() {
    assertTrue(new EventBudget(new Limits(10), 1).isExceeded(TimeUnit.DAYS.toNanos(3), 11));
  }

  @Test
  void stormWithinOneSecondEndsTheRunAsAFailure() throws ScenarioException {
    var run = ScenarioRun.open(read("cluster: {managers: 1}\nends: 10s"), RunOptions.DEFAULT);
    storm(run.stage().cluster().infrastructure().queue());

    long steps = 0;
    while (run.step()) {
      steps++;
    }

    String failure = run.end().failure().orElseThrow().text();
    assertTrue(failure.contains("a storm of more than 1002000 events"), failure);
    assertTrue(steps < 1_100_000, steps + " steps");
  }

  private static void storm(EventQueue queue) {
    queue.after(1, () -> storm(queue));
  }

  @Test
  void stageThatFormsTooSlowlySaysHowFarItGot() throws ScenarioException {
    ScenarioSpec slow = read("cluster: {managers: 1, workers: 2}\nnetwork: {delay: 50s}");

    var error =
        assertThrows(
            ClusterFormationException.class,
            () -> WorldStage.open(slow, RunOptions.DEFAULT.withSeed(1), 0));

    assertTrue(error.getMessage().contains("of 3 nodes were ready after 1m"), error::getMessage);
  }

  @Test
  void crashDuringSwarmInitFailsTheRunWithAReason() throws ScenarioException {
    ScenarioSpec early = read("cluster: {managers: 3}\nsteps: [{at: 1ms, crash: m1}]");

    RunResult result = ScenarioRunner.run(early, RunOptions.DEFAULT);

    assertFalse(result.held());
    assertTrue(result.checks().toString().contains("the swarm did not form"));
  }

  @Test
  void runThatEndsWhileNodesAreJoiningSaysSo() throws ScenarioException {
    ScenarioSpec slow =
        read("cluster: {managers: 1, workers: 2}\nnetwork: {delay: 50s}\nends: 90s");
    var log = new StringBuilder();

    var _ = ScenarioRunner.run(slow, RunOptions.DEFAULT.loggedTo(line -> log.append(line.text())));

    assertTrue(log.toString().contains("did not form: 1 of 3 nodes were ready"), log::toString);
  }

  private static ScenarioSpec read(String rest) throws ScenarioException {
    return ScenarioRunner.reader().read("test", "scenario: 1\nname: test\n" + rest);
  }
}
