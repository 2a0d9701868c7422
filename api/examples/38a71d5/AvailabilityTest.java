import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.testkit.FaultTimeline;
import dev.swarmsim.testkit.SimulatedSwarm;
import dev.swarmsim.testkit.SwarmArbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class AvailabilityTest {
  @Property(tries = 25)
  void webKeepsRunning(@ForAll long seed, @ForAll("onOneWorker") FaultTimeline faults) {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 2).seed(seed).start();
    swarm.docker("service create --name web --replicas 4 --constraint node.role==worker nginx");
    swarm.alwaysUnder(faults, "running(web) >= 2");
  }

  @Provide
  Arbitrary<FaultTimeline> onOneWorker() {
    return SwarmArbitraries.timelines(new Target.Node("w1"));
  }
}
