package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.Writes.entries;
import static dev.swarmsim.raft.storage.Writes.persist;
import static dev.swarmsim.raft.storage.Writes.snapshot;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict and the dump of a log that changes while it is read. */
class RunningLogTest {
  private final HeapDisk disk = new HeapDisk();
  private WriteAheadLog log;
  private long index;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void snapshotsBetweenAnyReadsAreNotDamage(boolean reuses) {
    start(reuses);
    for (int subset = 0; subset < 1 << 8; subset++) {
      int calls = subset;
      IntPredicate chosen = call -> call < 8 && ((calls >> call) & 1) == 1;

      assertInstanceOf(Verdict.Accepted.class, Verdict.of(compactingBefore(chosen), "raft"));
      assertFalse(LogDump.render(compactingBefore(chosen), "raft").contains("broken"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recordsWrittenDuringAReadAreNotDamage(boolean reuses) {
    start(reuses);

    assertInstanceOf(Verdict.Accepted.class, Verdict.of(overtakingTheFirstRead(), "raft"));
    assertFalse(LogDump.render(overtakingTheFirstRead(), "raft").contains("broken"));
  }

  @Test
  void logThatOutrunsEveryReadingGetsNoVerdict() {
    start(true);

    var error =
        assertThrows(DiskException.class, () -> Verdict.of(compactingBefore(_ -> true), "raft"));

    assertEquals("disk: read raft: it changed during each of 50 readings", error.getMessage());
  }

  @Test
  void damageIsRejectedWhileTheLogGrows() {
    start(true);
    disk.delete("raft/" + SnapshotFile.name(snapshot(index, 1).last()));
    var growing =
        new WatchedDisk(disk) {
          @Override
          public byte[] read(String path) {
            append();
            return super.read(path);
          }
        };

    assertInstanceOf(Verdict.Refused.class, Verdict.of(growing, "raft"));
  }

  private void start(boolean reuses) {
    log = new RecoverableStates(disk, 1 << 20, reuses).open().log();
    compact();
  }

  private void append() {
    index++;
    log.write(persist(entries(index, index, 1)));
    log.sync();
  }

  private void compact() {
    append();
    log.write(persist(snapshot(index, 1)));
    log.sync();
  }

  private Disk compactingBefore(IntPredicate chosen) {
    return new WatchedDisk(disk) {
      private int calls;

      @Override
      public List<String> list(String directory) {
        beforeCall();
        return super.list(directory);
      }

      @Override
      public byte[] read(String path) {
        beforeCall();
        return super.read(path);
      }

      private void beforeCall() {
        if (chosen.test(calls++)) {
          compact();
        }
      }
    };
  }

  /** The first read of a segment misses one record, and includes the next. */
  private Disk overtakingTheFirstRead() {
    return new WatchedDisk(disk) {
      private boolean overtaken;

      @Override
      public byte[] read(String path) {
        byte[] before = super.read(path);
        if (overtaken) {
          return before;
        }
        overtaken = true;
        append();
        append();
        byte[] mixed = super.read(path);
        System.arraycopy(before, 0, mixed, 0, (int) LogDump.lastRecord(disk, path).orElseThrow());
        return mixed;
      }
    };
  }
}
