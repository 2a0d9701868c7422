import dev.swarmsim.testkit.*;
import java.time.Duration;
import net.jqwik.api.*;

class DurabilityTest {
  @Provide
  Timelines work() {
    return Timelines.on(SimulatedSwarm.of(4, 1)).commands("service create --detach --name s{n} nginx");
  }

  @Property(tries = 100)
  void everyAcknowledgedServiceExists(@ForAll long seed, @ForAll("work") FaultTimeline work) {
    SimulatedSwarm swarm = SimulatedSwarm.of(4, 1).seed(seed).start();
    swarm.inject(work).settles(Duration.ofMinutes(2), "writable");
    for (CommandResult created : swarm.acknowledged()) {
      swarm.docker("service inspect s" + created.number());
    }
  }
}
