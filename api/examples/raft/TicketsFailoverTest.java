import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.testkit.raft.SimulatedGroup;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TicketsFailoverTest {
  @Test
  void ticketIsIssuedAfterTheLeaderCrashes() {
    try (var group = SimulatedGroup.of(3, Tickets::new).seed(7).start()) {
      group.inject(new NodeFault.Crash(Target.Group.LEADER), Duration.ofSeconds(5));
      ByteString ticket = group.await(group.submit(ByteString.copyFromUtf8("Ada")));
      assertEquals("Ada has number 1", ticket.toStringUtf8());
      group.verify();
    }
  }
}
