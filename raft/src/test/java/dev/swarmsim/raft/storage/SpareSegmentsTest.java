package dev.swarmsim.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Snapshot;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which files a log keeps for its next segments, and what readers see when one is overwritten. */
class SpareSegmentsTest {
  private static final WriteAheadLog.Options OPTIONS = new WriteAheadLog.Options(1 << 20);

  private final MemoryDisk disk = new MemoryDisk();

  private static WriteAheadLog open(Disk disk) {
    return WriteAheadLog.openReusingSegments(disk, "raft", OPTIONS, 1).log();
  }

  /** Appends entries up to an index, and replaces all but the last by a snapshot. */
  private void compact(WriteAheadLog log, long first, long last) {
    log.write(Writes.persist(Writes.state(1, 1, last), Writes.entries(first, last, 1)));
    log.sync();
    Snapshot snapshot = Writes.snapshot(last - 1, 1);
    SnapshotFile.write(disk, "raft", snapshot);
    log.write(Writes.persist(snapshot));
    log.sync();
  }

  private List<String> spares() {
    return disk.list("raft").stream().filter(SpareSegments::isName).toList();
  }

  @Test
  void twoFilesServeAnyNumberOfSnapshots() {
    WriteAheadLog log = open(disk);
    var seen = new TreeSet<String>();

    for (long first = 1; first < 100; first += 10) {
      compact(log, first, first + 9);
      seen.addAll(spares());
    }

    assertEquals(2, seen.size(), seen.toString());
  }

  @Test
  void closedLogLeavesNoSpareFile() {
    WriteAheadLog log = open(disk);
    compact(log, 1, 10);
    assertEquals(1, spares().size());

    log.close();

    assertEquals(List.of(), spares());
  }

  @Test
  void fileFromBeforeARestartIsNotReused() {
    compact(open(disk), 1, 10);
    String recovered = disk.list("raft").stream().filter(SegmentFormat::isName).toList().getLast();

    compact(open(disk), 11, 20);

    assertEquals(1, spares().size());
    assertTrue(spares().getFirst().compareTo(recovered) > 0, spares() + " after " + recovered);
  }

  @Test
  void filesBeyondTheLimitAreDeleted() {
    var large =
        new WatchedDisk(disk) {
          @Override
          public long length(String path) {
            return SpareSegments.MAX_BYTES / 2;
          }
        };
    var spares = new SpareSegments(large, "raft");
    for (long sequence = 1; sequence <= 3; sequence++) {
      disk.put(spares.path(sequence), new byte[0]);
      spares.name(spares.take(sequence));
    }

    LongStream.rangeClosed(1, 3).mapToObj(SegmentFormat::name).forEach(spares::retire);

    assertEquals(2, spares().size());
    assertEquals(spares(), disk.list("raft"));
  }

  @Test
  void entryIsReadFromItsNewPlaceIfItsSegmentIsOverwrittenDuringTheRead() {
    var overwrite = new AtomicReference<Runnable>();
    WriteAheadLog log =
        open(
            new WatchedDisk(disk) {
              @Override
              public DiskReader openForReading(String path) {
                Runnable once = overwrite.getAndSet(null);
                if (once == null) {
                  return super.openForReading(path);
                }
                once.run();
                // The reader has opened the file under its earlier name.
                List<String> names = list("raft").stream().filter(SegmentFormat::isName).toList();
                return super.openForReading("raft/" + names.getLast());
              }
            });
    log.write(Writes.persist(Writes.state(1, 1, 10), Writes.entries(1, 10, 1)));
    log.sync();
    overwrite.set(() -> {
      for (Snapshot snapshot : List.of(Writes.snapshot(2, 1), Writes.snapshot(3, 1))) {
        SnapshotFile.write(disk, "raft", snapshot);
        log.write(Writes.persist(snapshot));
        log.sync();
      }
    });

    assertEquals(Writes.entries(5, 10, 1), log.stored().read(5, 10, Long.MAX_VALUE));
  }

  @Test
  void recordOfManyWritesIsReadBackAndItsDamageFound() {
    byte[] command = new byte[700_000];
    new Random(1).nextBytes(command);
    var entry = new Entry(2, 1, new Entry.Command(ByteString.copyFrom(command)));
    WriteAheadLog log = open(disk);
    for (Entry each : List.of(Writes.entry(1, 1), entry)) {
      log.write(Writes.persist(List.of(each)));
      log.sync();
    }
    assertEquals(List.of(entry), log.stored().read(2, 2, 1));

    String path = "raft/" + SegmentFormat.name(1);
    byte[] damaged = disk.read(path);
    damaged[600_100] ^= 1;
    disk.put(path, damaged);

    assertThrows(CorruptLogException.class, () -> log.stored().read(2, 2, 1));
  }
}
