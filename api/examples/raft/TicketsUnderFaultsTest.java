import com.google.protobuf.ByteString;
import dev.swarmsim.testkit.raft.SimulatedGroup;
import org.junit.jupiter.api.Test;

class TicketsUnderFaultsTest {
  @Test
  void ticketsSurviveFaults() {
    SimulatedGroup.of(5, Tickets::new)
        .commands(random -> ByteString.copyFromUtf8("user" + random.nextInt(100)))
        .check();
  }
}
