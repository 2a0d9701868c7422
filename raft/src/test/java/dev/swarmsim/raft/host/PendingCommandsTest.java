package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class PendingCommandsTest {
  private static final ByteString RESULT = ByteString.copyFromUtf8("answer");

  private final PendingCommands pending = new PendingCommands(Optional::empty);
  private final CompletableFuture<ByteString> fourth = accepted(4);
  private final CompletableFuture<ByteString> fifth = accepted(5);

  @Test
  void entryCompletesTheCommandOfItsIndexAndTerm() throws Exception {
    pending.applied(new Entry(4, 2, new Entry.Noop()), RESULT);

    assertEquals(RESULT, fourth.get());
    assertFalse(fifth.isDone());
  }

  @Test
  void entryOfAnotherLeaderCompletesNoCommand() {
    pending.applied(new Entry(4, 3, new Entry.Noop()), RESULT);

    assertInstanceOf(RaftException.NotLeader.class, cause(fourth));
  }

  @Test
  void commandsCoveredByASnapshotBecomeUnknown() {
    pending.coveredThrough(4);

    assertInstanceOf(RaftException.OutcomeUnknown.class, cause(fourth));
    assertFalse(fifth.isDone());
  }

  @Test
  void uncommittedCommandsFailOnLeadershipLoss() {
    pending.failAfter(4, new RaftException.OutcomeUnknown("leadership lost", null));

    assertFalse(fourth.isDone());
    assertInstanceOf(RaftException.OutcomeUnknown.class, cause(fifth));
  }

  private CompletableFuture<ByteString> accepted(long index) {
    var result = new CompletableFuture<ByteString>();
    pending.accepted(index, 2, result);
    return result;
  }

  private static Throwable cause(CompletableFuture<?> future) {
    return assertThrows(ExecutionException.class, future::get).getCause();
  }
}
