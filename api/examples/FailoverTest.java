import dev.swarmsim.testkit.*;
import java.time.Duration;
import net.jqwik.api.*;

class FailoverTest {
  @Provide
  Timelines faults() {
    return Timelines.on(SimulatedSwarm.of(5, 3));
  }

  @Property(tries = 100)
  void serviceRecovers(@ForAll long seed, @ForAll("faults") FaultTimeline faults) {
    SimulatedSwarm swarm = SimulatedSwarm.of(5, 3).seed(seed).start();
    swarm.docker("service create --name web --replicas 6 nginx");
    swarm.inject(faults).settles(Duration.ofMinutes(5), "running(web) == 6 and leader exists");
  }
}
