package dev.swarmsim.simulator.machine.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.LogDump;
import dev.swarmsim.raft.storage.SnapshotDraft;
import dev.swarmsim.raft.storage.SnapshotStore;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A snapshot that is written while the log grows, with a power cut at each disk operation. */
class StreamedSnapshotCrashTest {
  private static final String DIRECTORY = "raft";
  private static final LogPosition LAST = new LogPosition(3, 1);
  private static final ByteString STATE = ByteString.copyFromUtf8("the state");

  private long synced;

  @ParameterizedTest
  @EnumSource
  void everySyncedEntryOrItsSnapshotSurvives(CrashMode mode) {
    var snapshots = new HashSet<Boolean>();
    for (int operations = 0; operations < operations(); operations++) {
      SimDisk disk = disk();
      disk.powerOffAfter(operations);
      synced = 0;
      assertThrows(DiskException.class, () -> play(disk));
      disk.crash(mode, new SplittableRandom(operations));

      DurableState found =
          WriteAheadLog.open(disk, DIRECTORY, WriteAheadLog.Options.DEFAULT).state();

      long first = found.snapshot().isPresent() ? LAST.index() + 1 : 1;
      List<Entry> expected =
          LongStream.range(first, first + found.entries().size())
              .mapToObj(StreamedSnapshotCrashTest::entry)
              .toList();
      assertEquals(expected, found.entries());
      assertTrue(first + expected.size() > synced, "after " + operations + " operations");
      found.snapshot().ifPresent(snapshot -> assertEquals(STATE, snapshot.data()));
      snapshots.add(found.snapshot().isPresent());
    }
    assertEquals(Set.of(true, false), snapshots);
  }

  @Test
  void entriesThatArriveDuringASnapshotAreWrittenOnce() {
    SimDisk disk = disk();
    play(disk);

    String dump = LogDump.render(disk, DIRECTORY);

    assertEquals(1, disk.paths().stream().filter(path -> path.endsWith(".wal")).count(), dump);
    assertTrue(
        dump.lines().findFirst().orElseThrow().contains("provisional checkpoint snapshot=3@1"),
        dump);
    assertEquals(1, dump.lines().filter(line -> line.contains("5@1")).count(), dump);
  }

  @Test
  void resumedPartIsDurableAfterAFailedSync() {
    SimDisk disk = disk();
    disk.createDirectory(DIRECTORY);
    var store = new SnapshotStore(disk, DIRECTORY);
    ByteString data = ByteString.copyFromUtf8("x".repeat(1 << 20));
    SnapshotDraft failing = store.receive(LAST, Configuration.EMPTY, 7);
    disk.failNextSync();
    assertThrows(DiskException.class, () -> failing.append(data));

    SnapshotDraft resumed = store.receive(LAST, Configuration.EMPTY, 7);
    resumed.append(data.substring((int) resumed.size()));
    resumed.commit();
    disk.crash(new SplittableRandom(1));

    assertEquals(data, store.open(LAST).read(0, Integer.MAX_VALUE));
  }

  private long operations() {
    SimDisk disk = disk();
    play(disk);
    return disk.operations();
  }

  private void play(SimDisk disk) {
    WriteAheadLog log =
        WriteAheadLog.openWithCache(disk, DIRECTORY, WriteAheadLog.Options.DEFAULT, Long.MAX_VALUE)
            .log();
    LongStream.rangeClosed(1, 4).forEach(index -> append(log, index));
    log.prepareCheckpoint(LAST);
    SnapshotDraft draft = new SnapshotStore(disk, DIRECTORY).create(LAST, Configuration.EMPTY);
    append(log, 5);
    draft.append(STATE);
    draft.commit();
    append(log, 6);
    var snapshot = new Snapshot(LAST, Configuration.EMPTY, ByteString.EMPTY);
    log.write(new Effect.Persist(1, Optional.empty(), Optional.of(snapshot), List.of(), true));
    append(log, 7);
  }

  private void append(WriteAheadLog log, long index) {
    log.write(
        new Effect.Persist(1, Optional.empty(), Optional.empty(), List.of(entry(index)), true));
    log.sync();
    synced = index;
  }

  private static Entry entry(long index) {
    return new Entry(index, 1, new Entry.Command(ByteString.copyFromUtf8("command " + index)));
  }

  private static SimDisk disk() {
    return new SimDisk(Latency.DEFAULT, new SplittableRandom(1));
  }
}
