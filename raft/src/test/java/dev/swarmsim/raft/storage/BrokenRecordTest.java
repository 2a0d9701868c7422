package dev.swarmsim.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A damaged last record is an error; one that a crash cut off is dropped. */
class BrokenRecordTest {
  private static final String PATH = "raft/" + SegmentFormat.name(1);
  private static final int SECTOR_BYTES = 512;

  private final MemoryDisk disk = new MemoryDisk();

  /** The first record moves the second one: 477 bytes put a sector's border into its length. */
  @ParameterizedTest
  @CsvSource({"10, 9, 0", "10, 9, 7", "10, 0, 0", "477, 300, 0", "478, 300, 3"})
  void changedByteOfTheLastRecordIsFoundUnlessItIsLostAtTheEnd(int before, int bytes, int zeros) {
    byte[] whole = written(before, bytes, zeros);
    int last = (int) LogDump.lastRecord(disk, PATH).orElseThrow();
    int used = usedBytes(whole);

    for (int at = last; at < last + recordBytes(whole, last); at++) {
      for (int change : new int[] {whole[at], 1, 2, 4, 8, 16, 32, 64, 128}) {
        byte[] changed = whole.clone();
        changed[at] ^= (byte) change;
        boolean endIsLost = at == used - 1 && changed[at] == 0;
        if (changed[at] != whole[at]) {
          assertEquals(endIsLost, isTorn(changed), "byte %d as %d".formatted(at, changed[at]));
        }
      }
    }
  }

  @Test
  void errorNamesFileOffsetAndRemedy() {
    byte[] bytes = written(10, 9, 0);
    int last = (int) LogDump.lastRecord(disk, PATH).orElseThrow();
    bytes[last + 20] ^= 1;
    disk.put(PATH, bytes);

    var error =
        assertThrows(
            CorruptLogException.class,
            () -> WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT));

    assertEquals(
        PATH
            + ": byte 50: record 2 is damaged: its checksum is wrong, and a crash would have left"
            + " zeros in it; keep the directory for inspection, remove this member from its group"
            + " and let it join again with an empty directory",
        error.getMessage());
    assertTrue(
        LogDump.render(disk, "raft").contains("broken record 2 is damaged; nothing valid follows"));
  }

  /** Sectors may be written in any order. */
  @ParameterizedTest
  @CsvSource({"10, 3000", "477, 3000", "478, 1200"})
  void recordWithoutSomeOfItsSectorsIsDropped(int before, int bytes) {
    byte[] whole = written(before, bytes, 0);
    int last = (int) LogDump.lastRecord(disk, PATH).orElseThrow();
    int end = last + recordBytes(whole, last);
    int first = last / SECTOR_BYTES;
    int sectors = Math.ceilDiv(end, SECTOR_BYTES) - first;

    for (int lost = 1; lost < (1 << sectors) - 1; lost++) {
      byte[] torn = whole.clone();
      for (int sector = 0; sector < sectors; sector++) {
        if ((lost & (1 << sector)) != 0) {
          int from = Math.max(last, (first + sector) * SECTOR_BYTES);
          Arrays.fill(torn, from, Math.min(end, (first + sector + 1) * SECTOR_BYTES), (byte) 0);
        }
      }
      if (!Arrays.equals(torn, whole)) {
        assertTrue(isTorn(torn), "without sectors " + Integer.toBinaryString(lost));
      }
    }
  }

  private boolean isTorn(byte[] bytes) {
    var broken = SegmentFormat.read(PATH, 1, bytes).broken();
    return broken.isPresent() && !broken.get().damaged();
  }

  /** Two records, each with a command, and room behind them; returns the segment. */
  private byte[] written(int before, int bytes, int zeros) {
    WriteAheadLog log = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT).log();
    log.write(Writes.persist(List.of(command(1, before, 0))));
    log.sync();
    log.write(Writes.persist(List.of(command(2, bytes, zeros))));
    log.sync();
    return disk.read(PATH);
  }

  private static Entry command(long index, int bytes, int zeros) {
    byte[] command = new byte[bytes + zeros];
    var random = new Random(index);
    for (int i = 0; i < bytes; i++) {
      command[i] = (byte) (1 + random.nextInt(255));
    }
    return new Entry(index, 1, new Entry.Command(ByteString.copyFrom(command)));
  }

  private static int recordBytes(byte[] segment, int offset) {
    return SegmentFormat.read(PATH, 1, segment).records().stream()
        .filter(record -> record.offset() == offset)
        .mapToInt(record -> SegmentFormat.RECORD_HEADER_BYTES + record.lengthBytes())
        .sum();
  }

  private static int usedBytes(byte[] bytes) {
    int used = bytes.length;
    while (bytes[used - 1] == 0) {
      used--;
    }
    return used;
  }
}
