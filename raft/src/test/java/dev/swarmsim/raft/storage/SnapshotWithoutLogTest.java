package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.Writes.entries;
import static dev.swarmsim.raft.storage.Writes.persist;
import static dev.swarmsim.raft.storage.Writes.snapshot;
import static dev.swarmsim.raft.storage.Writes.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.storage.FaultDisk.Cut;
import dev.swarmsim.raft.storage.FaultDisk.Fault;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot without a segment is rejected, and no crash leaves one. */
class SnapshotWithoutLogTest {
  private static final Snapshot SNAPSHOT = snapshot(7, 2);

  private enum FirstWrite {
    ENTRIES,
    RECEIVED_SNAPSHOT,
    RESTORED_SNAPSHOT
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void snapshotWithoutASegmentIsRejectedAndKept(boolean reuses) {
    var disk = new MemoryDisk();
    start(disk, reuses, FirstWrite.RECEIVED_SNAPSHOT);
    disk.delete("raft/" + SegmentFormat.name(1));
    String name = SnapshotFile.name(SNAPSHOT.last());

    var error = assertThrows(CorruptLogException.class, () -> open(disk, reuses, true));

    assertTrue(error.getMessage().contains("restore it into an empty directory"));
    assertEquals(
        new Verdict.Refused("raft/" + name, 0, error.getMessage()), Verdict.of(disk, "raft"));
    assertEquals(List.of(name), disk.list("raft"));
  }

  @ParameterizedTest
  @CsvSource({
    "false, NOTHING, 1",
    "false, EVERYTHING, 1",
    "false, PREFIX, 1",
    "false, SECTORS, 1",
    "true, NOTHING, 1",
    "true, EVERYTHING, 1",
    "true, PREFIX, 1",
    "true, SECTORS, 1"
  })
  void firstStartRecoversFromTwoCrashesAtAnyOperations(boolean reuses, Cut cut, long seed) {
    var random = new Random(seed);
    for (FirstWrite first : FirstWrite.values()) {
      int operation = 0;
      while (crashesTwice(operation, reuses, first, cut, random)) {
        operation++;
      }
      assertTrue(operation > 10, "too few operations: " + operation);
    }
  }

  /** Crashes a start at one operation, and the next at each. Returns false past the last one. */
  private static boolean crashesTwice(
      int operation, boolean reuses, FirstWrite first, Cut cut, Random random) {
    boolean crashedAgain = true;
    for (int second = 0; crashedAgain; second++) {
      var disk = new FaultDisk();
      if (!crashes(disk, operation, () -> start(disk, reuses, first))) {
        return false;
      }
      // Otherwise only the process ends, and the page cache survives.
      if (random.nextInt(4) > 0) {
        disk.cutPower(cut, random);
      }
      crashedAgain = crashes(disk, second, () -> start(disk, reuses, first));
      disk.cutPower(cut, random);

      assertFalse(Verdict.of(disk, "raft") instanceof Verdict.Refused);
      if (crashedAgain) {
        start(disk, reuses, first);
      }
      assertEquals(Optional.of(SNAPSHOT), open(disk, reuses, true).state().snapshot());
    }
    return true;
  }

  private static boolean crashes(FaultDisk disk, int operation, Runnable work) {
    disk.failAfter(operation, Fault.POWER_OFF);
    try {
      work.run();
      return false;
    } catch (DiskException crash) {
      return true;
    } finally {
      disk.heal();
    }
  }

  /** Opens the log, and installs the snapshot unless the log has it. */
  private static void start(Disk disk, boolean reuses, FirstWrite first) {
    boolean restores = first == FirstWrite.RESTORED_SNAPSHOT;
    var opened = open(disk, reuses, restores);
    if (opened.state().snapshot().isPresent()) {
      return;
    }
    if (first == FirstWrite.ENTRIES) {
      opened.log().write(persist(state(1, 1, 1), entries(1, 1, 1)));
      opened.log().sync();
    }
    if (!restores) {
      var draft = new SnapshotStore(disk, "raft").receive(SNAPSHOT.last(), Writes.MEMBERS, 0);
      draft.clear();
      var _ = draft.append(SNAPSHOT.data());
      draft.commit();
    }
    opened.log().write(persist(SNAPSHOT));
    opened.log().sync();
  }

  private static WriteAheadLog.Opened open(Disk disk, boolean reuses, boolean ownsSnapshots) {
    return WriteAheadLog.open(
        disk, "raft", WriteAheadLog.Options.DEFAULT, ownsSnapshots, Long.MAX_VALUE, reuses);
  }
}
