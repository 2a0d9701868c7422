package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.report.compare.KubernetesComparison;
import dev.swarmsim.simulator.report.compare.SwarmInput;
import dev.swarmsim.simulator.report.compare.Twin;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.testkit.ScenarioTests;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kubernetes accepts the translated services of every shipped scenario, and no check fails under
 * its faults.
 */
@Tag("slow")
class ScenarioTwinsTest {

  static Stream<Named<ScenarioSpec>> swarmScenarios() {
    return ShippedScenarios.files().stream()
        .map(ScenarioTests::read)
        .filter(scenario -> scenario.orchestrator().equals(OrchestratorProfile.SWARM))
        .map(scenario -> Named.of(scenario.name(), scenario));
  }

  @ParameterizedTest
  @MethodSource("swarmScenarios")
  void everySwarmScenarioPlaysOnKubernetes(ScenarioSpec scenario) {
    var recorder = new DiagramRecorder(0);
    SwarmInput input =
        SwarmInput.ofRun(ScenarioGenerator.concrete(scenario, scenario.seed()), recorder);
    RunResult result =
        ScenarioRunner.run(
            scenario,
            RunOptions.DEFAULT
                .withWire(NetworkModel.Wire.DIRECT)
                .watchedBy(recorder)
                .watchedBy(input));

    KubernetesComparison comparison = new Twin(input).finish(result.virtualNanos(), () -> false);

    assertEquals(
        List.of(),
        comparison.untranslated().stream()
            .filter(note -> note.matches(".*(rejects a change|fails on Kubernetes).*"))
            .toList(),
        scenario.name());
  }
}
