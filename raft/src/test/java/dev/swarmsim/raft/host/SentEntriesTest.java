package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After heartbeat 2, a leader has sent a probe with entry 63, and then has gone back to 5. */
class SentEntriesTest {
  private static final MemberId FOLLOWER = new MemberId(2);

  private final SentEntries sent = new SentEntries();

  @BeforeEach
  void send() {
    sent.withoutRepeats(FOLLOWER, new Message.Heartbeat(1, 0, 2));
    for (long index : List.of(63L, 5L)) {
      List<Entry> entries = List.of(new Entry(index, 1, new Entry.Noop()));
      var previous = new LogPosition(index - 1, 1);
      sent.withoutRepeats(FOLLOWER, new Message.AppendRequest(1, previous, entries, 0));
    }
  }

  private boolean rejectionShowsLoss(long repliedRound, long previous) {
    assertFalse(sent.showsLoss(FOLLOWER, new Message.HeartbeatReply(1, repliedRound, 0)));
    return sent.showsLoss(FOLLOWER, new Message.AppendRejected(1, previous, new LogPosition(4, 1)));
  }

  @Test
  void lateRejectionOfAnEarlierAppendIsNoLoss() {
    assertFalse(rejectionShowsLoss(1, 5));
    assertFalse(rejectionShowsLoss(2, 62));
  }

  @Test
  void rejectionOfALaterAppendIsALoss() {
    assertTrue(rejectionShowsLoss(2, 5));
    assertTrue(rejectionShowsLoss(3, 62));
  }
}
