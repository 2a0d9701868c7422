package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingClientRequestsTest {
  @Test
  void pendingChangeHasAnUnknownOutcomeAfterLeadershipLoss() {
    var requests = new PendingClientRequests(_ -> {}, Optional::empty);
    var response = new CompletableFuture<ByteString>();
    requests.take(
        List.of(
            new Request.Place(
                number -> new Input.Change(number, new MembershipChange.LeaveJoint()), response)));

    requests.leadershipLost(7);

    assertInstanceOf(RaftException.OutcomeUnknown.class, response.exceptionNow());
  }

  @Test
  void overwrittenEntryRedirectsItsCallerToTheLeader() {
    var leader = Optional.of(new Member(new MemberId(2), "second:7000", "second"));
    var requests = new PendingClientRequests(_ -> {}, () -> leader);
    var result = new CompletableFuture<ByteString>();
    requests.take(
        List.of(new Request.Place(number -> new Input.Propose(number, ByteString.EMPTY), result)));
    requests.accepted(new Effect.Accepted(1, new LogPosition(4, 2), 1));

    // One append from the new leader ends leadership, replaces the entry and commits its index.
    requests.leadershipLost(4);
    requests.applied(new Entry(4, 3, new Entry.Noop()), ByteString.EMPTY);

    assertEquals(
        leader, assertInstanceOf(RaftException.NotLeader.class, result.exceptionNow()).leader());
  }
}
