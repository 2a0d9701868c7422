import dev.swarmsim.testkit.*;
import net.jqwik.api.*;

class AvailabilityTest {
  @Provide
  Timelines faults() {
    return Timelines.on(SimulatedSwarm.of(3, 2)).targets("w1");
  }

  @Property(tries = 100)
  void webKeepsRunning(@ForAll long seed, @ForAll("faults") FaultTimeline faults) {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 2).seed(seed).start();
    swarm.docker("service create --name web --replicas 4 --constraint node.role==worker nginx");
    swarm.alwaysUnder(faults, "running(web) >= 2");
  }
}
