import com.google.protobuf.ByteString;
import dev.swarmsim.raft.history.Model;
import dev.swarmsim.testkit.raft.SimulatedGroup;
import org.junit.jupiter.api.Test;

class TicketsModelTest implements Model<Long, ByteString, ByteString> {
  @Override
  public Long initial() {
    return 0L;
  }

  @Override
  public Step<Long, ByteString> apply(Long last, ByteString call) {
    return call.isEmpty()
        ? new Step<>(last, ByteString.copyFromUtf8(last.toString()))
        : new Step<>(last + 1, ByteString.copyFromUtf8(call.toStringUtf8() + " has number " + (last + 1)));
  }

  @Test
  void ticketsAreLinearizable() {
    SimulatedGroup.of(3, Tickets::new)
        .queries(random -> ByteString.EMPTY, (tickets, query) -> tickets.snapshot())
        .model(this)
        .check();
  }
}
