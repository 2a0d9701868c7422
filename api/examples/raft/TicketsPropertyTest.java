import dev.swarmsim.testkit.raft.*;
import java.util.List;
import net.jqwik.api.*;

class TicketsPropertyTest {
  @Property(tries = 25)
  void ticketsSurviveAnyFaults(@ForAll long seed, @ForAll("faults") List<TimedFault> faults) {
    SimulatedGroup.of(3, Tickets::new).seed(seed).faults(faults).check();
  }

  @Provide
  Arbitrary<List<TimedFault>> faults() {
    return GroupArbitraries.faults();
  }
}
