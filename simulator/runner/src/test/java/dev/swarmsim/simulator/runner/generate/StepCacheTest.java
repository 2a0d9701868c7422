package dev.swarmsim.simulator.runner.generate;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.Test;

class StepCacheTest {
  private static ClusterLayout cluster(int managers) {
    return ClusterLayout.of(NodeGroup.of(managers), NodeGroup.of(0), NodeGroup.of(0));
  }

  @Test
  void machineOfAnEarlierClusterIsUnknownInTheNext() throws ScenarioException {
    ClusterLayout large = cluster(5);
    String step = "{crash: " + large.names().getLast() + "}";

    var _ = StepCache.read(large, step);
    assertThrows(ScenarioException.class, () -> StepCache.read(cluster(3), step));
  }
}
