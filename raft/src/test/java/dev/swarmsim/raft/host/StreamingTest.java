package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Streamed snapshots on real threads and files. Latches hold the snapshot thread, so nothing
 * depends on time.
 */
@Timeout(RealTime.TIMEOUT_SECONDS)
class StreamingTest {
  private static final ByteString COMMAND = ByteString.copyFromUtf8("any");

  @TempDir private Path directory;
  private final Member self = new Member(new MemberId(1), LoopbackPorts.freeAddress(), "");
  private final Semaphore entered = new Semaphore(0);
  private final CountDownLatch released = new CountDownLatch(1);
  private final CountDownLatch written = new CountDownLatch(1);

  @Test
  void commandsAreAppliedWhileASnapshotIsWritten() throws Exception {
    try (RaftServer server = start(new Counter(0, 0))) {
      propose(server, 4);
      entered.acquire();

      assertEquals("14", propose(server, 10));
      released.countDown();
      written.await();
    }

    try (RaftServer server = start(new Counter(0, 0))) {
      assertEquals("15", propose(server, 1));
    }
  }

  @Test
  void memberReplicatesWhileItRestoresAndAppliesAfterwards() throws Exception {
    writeSnapshotAndMore();
    var holding = new CountDownLatch(1);
    var machine =
        new Counter(0, 0) {
          @Override
          public void restoreSnapshot(InputStream in) throws IOException {
            await(holding);
            super.restoreSnapshot(in);
          }
        };

    try (RaftServer server = start(machine)) {
      awaitLeadership(server);
      var result = server.propose(COMMAND);
      var read = server.read(() -> machine.count);
      // The founders, two no-ops and seven commands.
      while (server.status().commitIndex() < 10) {
        TimeUnit.MILLISECONDS.sleep(1);
      }

      assertFalse(result.isDone() || read.isDone());
      holding.countDown();
      assertEquals("7", result.get().toStringUtf8());
      assertTrue(read.get() >= 6);
    }
  }

  @Test
  void storedStateIsNeitherRestoredNorAppliedAgain() throws Exception {
    writeSnapshotAndMore();
    var machine = new Counter(7, 5);

    try (RaftServer server = start(machine)) {
      assertEquals("7", propose(server, 1));
      assertEquals(2, machine.applies);
      assertFalse(machine.restored);
    }
  }

  @Test
  void storedStateAheadOfTheLogIsRejected() {
    var error =
        assertThrows(IllegalArgumentException.class, () -> start(new Counter(7, 5)).close());

    assertTrue(
        error.getMessage().startsWith("the state machine has applied index 7, but"),
        error.getMessage());
    start(new Counter(0, 0)).close();
  }

  @Test
  void closeEndsASnapshotThatWouldNeverEnd() throws Exception {
    var endless =
        new Counter(0, 0) {
          @Override
          public SnapshotWriter captureSnapshot() {
            return out -> {
              entered.release();
              while (true) {
                out.write(0);
              }
            };
          }
        };
    RaftServer server = start(endless);
    propose(server, 4);
    entered.acquire();

    server.close();

    try (var files = Files.list(directory.resolve("raft"))) {
      assertEquals(
          List.of(directory.resolve("raft/roster")),
          files.filter(file -> !file.toString().endsWith(".wal")).toList());
    }
  }

  /** Leaves a snapshot of index 6, and six commands up to index 8. */
  private void writeSnapshotAndMore() throws Exception {
    released.countDown();
    try (RaftServer server = start(new Counter(0, 0))) {
      propose(server, 6);
      written.await();
    }
  }

  private RaftServer start(StateMachine machine) {
    var metrics =
        new RaftMetrics() {
          @Override
          public void snapshotWritten(long index, long bytes, long nanos) {
            written.countDown();
          }
        };
    var options =
        RaftServerOptions.founder(
            self.id(), "streaming", Configuration.of(List.of(self)), new Storage.Files(directory));
    return RaftServer.start(
        options.snapshotEveryEntries(6).snapshotBytesPerSecond(10 << 20).metrics(metrics).build(),
        machine);
  }

  /** Proposes one command after the other, once the member leads, and returns the last result. */
  private static String propose(RaftServer server, int commands) throws Exception {
    awaitLeadership(server);
    ByteString result = ByteString.EMPTY;
    for (int i = 0; i < commands; i++) {
      result = server.propose(COMMAND).get();
    }
    return result.toStringUtf8();
  }

  private static void awaitLeadership(RaftServer server) throws InterruptedException {
    while (!server.status().leads()) {
      TimeUnit.MILLISECONDS.sleep(1);
    }
  }

  private static void await(CountDownLatch latch) throws IOException {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private class Counter implements StreamingStateMachine {
    private final long storedIndex;
    long count;
    int applies;
    boolean restored;

    Counter(long storedIndex, long count) {
      this.storedIndex = storedIndex;
      this.count = count;
    }

    @Override
    public long appliedIndex() {
      return storedIndex;
    }

    @Override
    public ByteString apply(long index, ByteString command) {
      applies++;
      return ByteString.copyFromUtf8(Long.toString(++count));
    }

    @Override
    public SnapshotWriter captureSnapshot() {
      long captured = count;
      return out -> {
        entered.release();
        await(released);
        new DataOutputStream(out).writeLong(captured);
      };
    }

    @Override
    public void restoreSnapshot(InputStream in) throws IOException {
      restored = true;
      count = new DataInputStream(in).readLong();
    }
  }
}
