package dev.swarmsim.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log that keeps only a cache of its entries. */
class StoredEntriesTest {
  private static final int CACHE_BYTES = 1000;

  private final MemoryDisk disk = new MemoryDisk();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void randomLogReadsBackAsWritten(long seed) {
    var random = new SplittableRandom(seed);
    var snapshots = new SnapshotStore(disk, "raft");
    var model = new ArrayList<Entry>();
    WriteAheadLog log = open().log();
    long term = 1;
    int commit = 0;
    int snapshot = 0;
    int begun = 0;
    for (int step = 0; step < 400; step++) {
      int choice = random.nextInt(20);
      if (choice == 0 && commit > Math.max(snapshot, begun)) {
        begun = random.nextInt(Math.max(snapshot, begun), commit) + 1;
        if (random.nextBoolean()) {
          log.prepareCheckpoint(model.get(begun - 1).position());
        }
      } else if (choice == 1 && begun > snapshot) {
        snapshot = begun;
        Snapshot taken = Writes.snapshot(snapshot, model.get(snapshot - 1).term());
        snapshots.create(taken.last(), Writes.MEMBERS).commit();
        log.write(Writes.persist(taken));
      } else if (choice == 2) {
        log.close();
        WriteAheadLog.Opened opened = open();
        log = opened.log();
        List<Entry> cached = opened.state().entries();
        assertEquals(model.subList(model.size() - cached.size(), model.size()), cached);
        assertTrue(cached.size() <= 10 + model.size() - commit, cached.toString());
      } else {
        if (choice < 6) {
          term++;
          model.subList(random.nextInt(commit, model.size() + 1), model.size()).clear();
        }
        List<Entry> more =
            Writes.entries(model.size() + 1, model.size() + random.nextInt(1, 6), term);
        model.addAll(more);
        commit = random.nextInt(commit, model.size() + 1);
        log.write(Writes.persist(Writes.state(term, 1, commit), more));
      }
      log.sync();

      assertEquals(
          model.subList(snapshot, commit), log.stored().read(snapshot + 1, commit, Long.MAX_VALUE));
      assertEquals(List.of(), log.stored().read(snapshot, commit, Long.MAX_VALUE));
    }
  }

  @Test
  void damagedRecordIsNeverReturned() {
    WriteAheadLog log = open().log();
    log.write(Writes.persist(Writes.state(1, 1, 3), Writes.entries(1, 3, 1)));
    log.sync();
    String path = "raft/" + SegmentFormat.name(1);
    disk.open(path).write(40, new byte[] {(byte) ~disk.read(path)[40]});

    var error = assertThrows(CorruptLogException.class, () -> log.stored().read(1, 3, 1));

    assertTrue(error.getMessage().contains(path), error.getMessage());
  }

  private WriteAheadLog.Opened open() {
    return WriteAheadLog.openWithCache(disk, "raft", new WriteAheadLog.Options(500), CACHE_BYTES);
  }
}
