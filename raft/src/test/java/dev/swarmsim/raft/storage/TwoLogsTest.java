package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.Writes.entries;
import static dev.swarmsim.raft.storage.Writes.persist;
import static dev.swarmsim.raft.storage.Writes.snapshot;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Entry;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Segments of two logs are rejected, and the older segments of one log are not. */
class TwoLogsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "equal first and last records, a red z, a blue z restart x, 1, 4",
    "equal first segments, a restart red z, a restart blue z restart x, 2, 4",
    "equal previous segments, a restart red restart z, a restart blue restart z restart x, 3, 4",
    "other order, a b, b a restart x, 1, 3",
    "overlap, a b c, a restart x, 1, 2",
    "after SWL1, swl1 red, swl1 blue restart x, 1, 2",
    "after an empty segment, red, blue swl1 restart x, 1, 2",
    "adjacent checkpoint, red, blue snapshot, 1, 2",
    "overlapped checkpoint, a b c, a snapshot, 1, 2",
    "distant checkpoint, red snapshot, blue a b c snapshot, 2, 5",
    "reused files, red snapshot a snapshot, blue snapshot a snapshot b snapshot, 4, 6",
  })
  void backupCopiedOverAnotherLogIsRejected(
      String name, String backup, String other, long earlier, long later) {
    MemoryDisk disk = log(other);
    copy(log(backup), disk);
    String before = LogDump.render(disk, "raft");

    var error = assertThrows(CorruptLogException.class, () -> open(disk, true), name);

    String message = error.getMessage();
    assertTrue(
        message.contains(SegmentFormat.name(later) + " belong to two different logs"), message);
    assertEquals(new Verdict.Refused(path(earlier), 0, message), Verdict.of(disk, "raft"));
    assertEquals(before, LogDump.render(disk, "raft"));
  }

  @ParameterizedTest
  @CsvSource({
    "a, snapshot",
    "a, b snapshot",
    "a snapshot b, snapshot c restart d snapshot",
    "a snapshot b, swl1 c restart d snapshot",
  })
  void replacedSegmentsOfTheSameLogAreIgnored(String backup, String afterwards) {
    MemoryDisk disk = log(backup + " " + afterwards);
    DurableState expected = open(disk.copy(), true).state();

    copy(log(backup), disk);

    assertEquals(expected, open(disk, true).state());
  }

  @Test
  void spareFileOfAnotherLogIsNotReused() {
    MemoryDisk disk = log("a");
    disk.put(path(2).replace(".wal", ".spare"), log("a restart" + " x".repeat(30)).read(path(2)));

    WriteAheadLog log = open(disk, true).log();
    log.write(persist(entries(2, 2, 1)));
    log.sync();

    assertEquals(2, open(disk, true).state().entries().size());
  }

  @Test
  void segmentWithoutALinkMayFollowOneWithALink() {
    MemoryDisk disk = log("a restart b restart c");
    byte[] bytes = disk.read(path(3));
    Arrays.fill(bytes, BlockFormat.HEADER_BYTES, BlockFormat.BLOCK_BYTES, (byte) 0);
    disk.put(path(3), bytes);

    assertEquals(3, open(disk, true).state().entries().size());
  }

  /** Writes a log. The step "swl1" restarts in that format, and an unknown step is a command. */
  private static MemoryDisk log(String steps) {
    var disk = new MemoryDisk();
    WriteAheadLog log = open(disk, true).log();
    long index = 0;
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "restart" -> log = open(disk, true).log();
        case "swl1" -> log = open(disk, false).log();
        case "snapshot" -> log.write(persist(snapshot(index, 1)));
        default -> {
          var command = new Entry.Command(ByteString.copyFromUtf8(step));
          log.write(persist(List.of(new Entry(++index, 1, command))));
        }
      }
      log.sync();
    }
    return disk;
  }

  private static void copy(MemoryDisk from, MemoryDisk to) {
    from.list("raft").forEach(name -> to.put("raft/" + name, from.read("raft/" + name)));
  }

  private static String path(long sequence) {
    return "raft/" + SegmentFormat.name(sequence);
  }

  private static WriteAheadLog.Opened open(Disk disk, boolean reuses) {
    return WriteAheadLog.open(
        disk, "raft", WriteAheadLog.Options.DEFAULT, true, Long.MAX_VALUE, reuses);
  }
}
