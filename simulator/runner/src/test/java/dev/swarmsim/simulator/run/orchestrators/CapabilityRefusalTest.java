package dev.swarmsim.simulator.run.orchestrators;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What only Swarm simulates is refused on Kubernetes, in a file and in a run. */
class CapabilityRefusalTest {
  private static ScenarioSpec read(String text) throws ScenarioException {
    return ScenarioRunner.reader()
        .read("test.yaml", "scenario: 1\nname: test\nnetwork: {wire: direct}\n" + text);
  }

  private static String error(String text) {
    return assertThrows(ScenarioException.class, () -> read(text)).problems().getFirst().message();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "}\nsteps: [{at: 1s, log-collector: down}]",
        "}\nrandom: {from: [nfs], during: 1s..9s}"
      })
  void kubernetesRejectsWhatOnlySwarmSimulates(String rest) {
    String message = error("cluster: {orchestrator: kubernetes, managers: 1, workers: 1" + rest);
    assertTrue(message.contains("which the simulated Kubernetes does not have"), message);
  }

  @Test
  void stepOnASwarmFailsWhenTheScenarioIsRunByKubernetes() throws ScenarioException {
    ScenarioSpec scenario =
        read("cluster: {managers: 1, workers: 1}\nsteps: [{at: 20s, nfs: down}]");
    RunResult result =
        ScenarioRunner.run(scenario.runBy(OrchestratorProfile.KUBERNETES), RunOptions.DEFAULT);
    assertTrue(
        !result.held()
            && result.toString().contains("which the simulated Kubernetes does not have"),
        result::toString);
  }
}
