package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.metrics.MicrometerMetrics;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of the log and the repair of a snapshot, on real threads and files. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class BoundedLogTest {
  private static final int CACHE_BYTES = 4000;
  private static final int SNAPSHOT_INDEX = 20;

  @TempDir private Path directory;
  private final OptionsGroup group = new OptionsGroup();
  private final ListMachine first = new ListMachine();

  @AfterEach
  void close() {
    group.close();
  }

  @Test
  void lateFollowerGetsEvictedEntriesFromTheDisk() throws Exception {
    group.start(options(1), first);
    group.start(options(2), new ListMachine());
    propose(200);

    var late = new ListMachine();
    group.start(options(3), late);

    OptionsGroup.await(() -> late.commands().equals(first.commands()));
    assertFalse(group.logged("snapshot"), group.log.toString());
  }

  @Test
  void entriesThatAllFollowersHaveLeaveACacheThatIsNotFull() throws Exception {
    for (long id = 1; id <= 3; id++) {
      group.start(options(id).logCacheBytes(1L << 30), new Stalling(new CountDownLatch(0)));
    }
    WeakReference<ByteString> oldest = proposeMebibyte();

    for (long bytes = 0; bytes <= LogLimits.SPARE_BYTES; bytes += 1 << 20) {
      var _ = proposeMebibyte();
    }

    // Only a collection shows that no queue or buffer holds the entry either. Tests run with the
    // serial collector, for which this call is always a full collection.
    OptionsGroup.await(() -> {
      System.gc();
      return oldest.refersTo(null);
    });
  }

  private WeakReference<ByteString> proposeMebibyte() throws Exception {
    ByteString command = ByteString.copyFrom(new byte[1 << 20]);
    group.leader().propose(command).get();
    return new WeakReference<>(command);
  }

  @Test
  void restartAppliesALogThatExceedsTheCache() throws Exception {
    group.start(options(1), first);
    group.start(options(2), new ListMachine());
    propose(200);
    group.stop(1);

    var again = new ListMachine();
    group.start(options(1), again);

    OptionsGroup.await(() -> again.commands().equals(first.commands()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void fullLogRejectsProposalsUntilTheSnapshotIsWritten(boolean onDisk) throws Exception {
    var released = new CountDownLatch(1);
    Storage storage = onDisk ? new Storage.Files(directory) : new Storage.Memory();
    group.start(group.options(1, storage).maxLogBytes(10_000), new Stalling(released));
    group.start(group.options(2, new Storage.Memory()), new ListMachine());
    RaftServer leader = group.leader();

    var error = assertThrows(ExecutionException.class, () -> propose(101));
    released.countDown();

    var rejected = assertInstanceOf(RaftException.Refused.class, error.getCause());
    assertEquals(Effect.Refusal.TOO_MANY_UNCOMMITTED, rejected.reason());
    assertTrue(rejected.getMessage().contains("maxLogBytes"), rejected.getMessage());
    assertTrue(leader.status().lastIndex() > 90);
    OptionsGroup.await(
        () -> leader.propose(ByteString.EMPTY).handle((_, failure) -> failure == null).join());
  }

  @Test
  void followerWithAFullLogWaitsForItsSnapshot() throws Exception {
    var released = new CountDownLatch(1);
    group.start(options(1), first);
    group.start(options(2), new ListMachine());
    RaftServer slow =
        group.start(
            group.options(3, new Storage.Memory()).maxLogBytes(2000), new Stalling(released));
    propose(30);
    OptionsGroup.await(() -> slow.status().appliedIndex() >= 20);
    propose(30);
    OptionsGroup.await(() -> group.logged("has reached maxLogBytes"));

    assertTrue(slow.status().lastIndex() < 40);
    released.countDown();
    long last = lastIndex();
    OptionsGroup.await(() -> slow.status().appliedIndex() >= last);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, -1})
  void leaderReplacesItsDamagedSnapshot(int offset) throws Exception {
    group.start(
        options(1).logCacheBytes(1000).snapshotEveryEntries(SNAPSHOT_INDEX).catchUpBytes(0), first);
    group.start(options(2), new ListMachine());
    while (lastIndex() < SNAPSHOT_INDEX) {
      propose(1);
    }
    OptionsGroup.await(() -> group.logged("wrote the snapshot"));
    try (Stream<Path> files = Files.list(directory.resolve("1/raft"))) {
      Path snapshot =
          files.filter(file -> file.toString().endsWith(".snap")).findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(snapshot);
      bytes[Math.floorMod(offset, bytes.length)] ^= 1;
      Files.write(snapshot, bytes);
    }

    var late = new ListMachine();
    var meters = new SimpleMeterRegistry();
    group.start(options(3).metrics(new MicrometerMetrics(meters, Tags.empty())), late);

    OptionsGroup.await(() -> late.commands().equals(first.commands()));
    assertTrue(group.logged("has a damaged snapshot"), group.log.toString());
    // It has applied no entry, so only the restore can have set the gauge.
    OptionsGroup.await(() -> meters.get("raft.applied.index").gauge().value() == SNAPSHOT_INDEX);
  }

  private RaftServerOptions.Builder options(long id) {
    return group
        .options(id, new Storage.Files(directory.resolve(Long.toString(id))))
        .logCacheBytes(CACHE_BYTES);
  }

  /** Returns the leader's last index. A read comes first, because the status may lag a result. */
  private long lastIndex() throws Exception {
    RaftServer leader = group.leader();
    return leader.read(() -> leader.status().lastIndex()).get();
  }

  private void propose(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      group.leader().propose(ByteString.copyFromUtf8("c" + i)).get();
    }
  }

  private record Stalling(CountDownLatch released) implements StreamingStateMachine {
    @Override
    public ByteString apply(long index, ByteString command) {
      return ByteString.EMPTY;
    }

    @Override
    public SnapshotWriter captureSnapshot() {
      return _ -> {
        try {
          released.await();
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
      };
    }

    @Override
    public void restoreSnapshot(InputStream in) {
      // It has no state.
    }
  }
}
