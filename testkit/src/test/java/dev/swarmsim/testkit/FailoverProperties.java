package dev.swarmsim.testkit;

import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** An example property: a swarm of five managers recovers from any faults of two of them. */
@Tag("slow")
class FailoverProperties {
  @Property(tries = 25, seed = "20260101")
  void serviceConvergesAfterAnyFaultsThatLeaveAQuorum(
      @ForAll long seed, @ForAll FaultSchedule faults) {
    SimulatedSwarm swarm = SimulatedSwarm.of(5, 3).seed(seed).start();
    swarm.docker("service create --detach --name web --replicas 6 nginx");
    swarm.inject(faults).heal();
    swarm.eventually(Duration.ofMinutes(2), "running(web) == 6 and leader exists");
  }
}
