package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After heartbeat 2, a leader has sent a probe with entry 63, and then has gone back to 5. */
class SentLogTest {
  private static final long PATIENCE = 100;
  private static final LogPosition FIFTH = new LogPosition(5, 1);

  private final SentLog sent = new SentLog(1);

  @BeforeEach
  void send() {
    sent.sending(0, new Message.Heartbeat(1, 0, 2));
    sent.sending(0, appendOf(63));
    sent.sending(0, appendOf(5));
  }

  private static Message.AppendRequest appendOf(long index) {
    List<Entry> entries = List.of(new Entry(index, 1, new Entry.Noop()));
    return new Message.AppendRequest(1, new LogPosition(index - 1, 1), entries, 0);
  }

  private static Message.SnapshotChunk chunk(long offset, String data) {
    return new Message.SnapshotChunk(
        1, FIFTH, Configuration.EMPTY, offset, ByteString.copyFromUtf8(data), false, 7);
  }

  private boolean rejectionShowsLoss(long repliedRound, long previous) {
    sent.received(0, new Message.HeartbeatReply(1, repliedRound, 0));
    sent.received(0, new Message.AppendRejected(1, previous, new LogPosition(4, 1)));
    return sent.sending(0, appendOf(5)).equals(appendOf(5));
  }

  @ParameterizedTest
  @CsvSource({"1, 5", "2, 62"})
  void lateRejectionOfAnEarlierAppendIsNoLoss(long repliedRound, long previous) {
    assertFalse(rejectionShowsLoss(repliedRound, previous));
  }

  @ParameterizedTest
  @CsvSource({"2, 5", "3, 62"})
  void rejectionOfALaterAppendIsALoss(long repliedRound, long previous) {
    assertTrue(rejectionShowsLoss(repliedRound, previous));
  }

  @Test
  void entriesFromTheDiskContinueThoseFromTheHeap() {
    assertEquals(FIFTH, sent.continueAfter(new LogPosition(4, 1)));
  }

  @Test
  void secondAppendFromTheDiskWaitsUntilTheFirstIsAccepted() {
    sent.sentFromDisk(10);
    assertFalse(sent.hasRoom(RaftConfig.local()));

    sent.received(0, new Message.AppendAccepted(1, 5));
    sent.sending(0, appendOf(6));
    sent.sentFromDisk(10);

    assertTrue(sent.hasRoom(RaftConfig.local()));
  }

  @Test
  void overdueEntriesAreProbedOnceInEachWait() {
    assertEquals(Optional.empty(), sent.probe(PATIENCE - 1, PATIENCE, 3));
    assertEquals(
        Optional.of(new Message.AppendRequest(1, FIFTH, List.of(), 3)),
        sent.probe(PATIENCE, PATIENCE, 3));
    assertEquals(Optional.empty(), sent.probe(PATIENCE + 1, PATIENCE, 3));
  }

  @Test
  void chunkIsRepeatedOnlyIfTheReplyToAProbeAsksForIt() {
    sent.sending(0, chunk(10, "abc"));
    var reply = new Message.SnapshotReply(1, FIFTH, 10);
    assertFalse(sent.needsChunk(reply));

    assertEquals(Optional.of(chunk(13, "")), sent.probe(PATIENCE, PATIENCE, 3));

    assertTrue(sent.needsChunk(reply));
  }
}
