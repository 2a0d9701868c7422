package dev.swarmsim.simulator.runner.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A machine's own setup while the shrinker removes other machines. */
class NodeRemovalSetupTest {
  @Test
  void renumberedMachineKeepsItsSetup() throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read(
                "test",
                """
                scenario: 1
                name: test
                cluster: {managers: 1, workers: 3, nodes: {w1: {ip: 172.16.0.1}, w3: {ip: 172.16.0.3}}}
                """);

    List<NodePlan> left = NodeRemoval.without(scenario, Set.of("w1")).cluster().nodes();

    assertEquals(
        List.of("192.168.99.1", "192.168.100.1", "172.16.0.3"),
        left.stream().map(NodePlan::ip).toList());
  }
}
