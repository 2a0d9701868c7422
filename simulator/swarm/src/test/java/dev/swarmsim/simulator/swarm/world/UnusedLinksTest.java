package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.swarm.ScenarioWorkload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Faults on links that no message has used. */
class UnusedLinksTest {
  private final SimWorld world =
      new SimWorld(
          new WorldPlan(
              1,
              ClusterLayout.of(NodeGroup.of(1), NodeGroup.of(3), NodeGroup.of(0)).nodes(),
              Settings.docker(),
              new Distribution.Fixed(0),
              NetworkModel.Wire.DIRECT,
              DiskModel.standard().sync(),
              ScenarioWorkload.STANDARD,
              RaftNode::new),
          new Checks(List.of(), _ -> {}));
  private final SimNetwork network = world.network();

  @Test
  void linkIsCutSinceTheFirstOfOverlappingFaults() {
    world.queue().advanceTo(10);
    world.injectors().links().isolate("first", List.of("w1"), true, true);
    world.queue().advanceTo(20);
    world.injectors().links().isolate("second", List.of("w2"), false, true);
    world.injectors().heal(Optional.of("first"));

    assertEquals(Set.of(), network.targetsInUse("w2"));
    assertTrue(network.blocked("w2", "w1"));
    assertEquals(10, network.changedAtNanos("w2", "w1"));
    assertEquals(20, network.changedAtNanos("w2", "w3"));
    assertFalse(network.blocked("w1", "w2"));
  }

  @Test
  void linkHasTheDelaysOfAllOngoingFaults() {
    delay("one", 1);
    delay("ended", 10);
    delay("other", 100);
    world.injectors().heal(Optional.of("ended"));

    assertEquals(101, network.sampleDelayNanos("w1", "w2", new SplittableRandom(1)));
    assertEquals(0, network.sampleDelayNanos("w2", "w1", new SplittableRandom(1)));
  }

  private void delay(String fault, long nanos) {
    var by = new Distribution.Fixed(nanos);
    var _ = world.injectors().links().delay(fault, List.of("w1"), List.of(), by, false, true);
  }
}
