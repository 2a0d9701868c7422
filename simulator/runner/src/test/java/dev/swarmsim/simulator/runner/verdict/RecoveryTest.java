package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters converge once their faults have been healed. */
class RecoveryTest {
  private static void holds(long seed, String text) throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader().read("test.yaml", "scenario: 1\nname: test\n" + text);
    RunResult result = ScenarioRunner.run(scenario, RunOptions.DEFAULT.withSeed(seed));
    assertTrue(result.held(), result::toString);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void kubernetesConvergesAfterRandomFirewalls(long seed) throws ScenarioException {
    holds(
        seed,
        """
        cluster: {orchestrator: kubernetes, managers: 3, workers: 2}
        steps: [{at: 5s, kubectl: create deployment web --image nginx --replicas 3}]
        random: {pick: 4..8, from: [firewall, firewall, mtu, crash], during: 10s..90s, for: 5s..90s, budget: none}
        liveness: {heal: 100s, core: all, converge-within: 8m}
        """);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void swarmRecoversFromRandomEverydayFailures(long seed) throws ScenarioException {
    holds(
        seed,
        """
        network: {wire: direct}
        cluster: {managers: 3, workers: 3}
        random:
          pick: 3..8
          from: [firewall, mtu, nfs, log-collector, crash, partition]
          during: 20s..3m
          operations: 5..10
          commands: [create, scale, update, promote, "service create -d --name s{0..4} --log-driver fluentd nginx"]
        liveness: {heal: 150s, converge-within: 5m}
        """);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void livenessDoesNotWaitForTheGracePeriod(long seed) throws ScenarioException {
    holds(
        seed,
        """
        network: {wire: direct}
        cluster: {managers: 1}
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --stop-grace-period 1h alpine sleep 9999}
          - {at: 30s, shutdown: m1}
        liveness: {heal: 1m, converge-within: 2m}
        """);
  }
}
