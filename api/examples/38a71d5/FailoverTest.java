import dev.swarmsim.testkit.*;
import java.time.Duration;
import net.jqwik.api.*;

class FailoverTest {
  @Property(tries = 25)
  void serviceRecoversFromFaultsThatLeaveAQuorum(@ForAll long seed, @ForAll FaultSchedule faults) {
    SimulatedSwarm swarm = SimulatedSwarm.of(5, 3).seed(seed).start();
    swarm.docker("service create --detach --name web --replicas 6 nginx");
    swarm.inject(faults).heal().eventually(Duration.ofMinutes(2), "running(web) == 6 and leader exists");
  }
}
