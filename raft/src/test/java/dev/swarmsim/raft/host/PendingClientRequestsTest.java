package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MembershipChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingClientRequestsTest {
  @Test
  void theOutcomeOfAChangeThatIsUnderWayWhenTheOfficeIsLostIsUnknown() {
    var requests = new PendingClientRequests(input -> {}, Optional::empty);
    var answer = new CompletableFuture<ByteString>();
    requests.take(
        List.of(
            new Request.Place(
                number -> new Input.Change(number, new MembershipChange.LeaveJoint()), answer)));

    requests.leadershipLost(7);

    assertInstanceOf(RaftException.OutcomeUnknown.class, answer.exceptionNow());
  }
}
