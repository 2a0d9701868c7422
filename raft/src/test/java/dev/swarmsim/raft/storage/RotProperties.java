package dev.swarmsim.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.DurableState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Assertions;

/**
 * Tests recovery of corrupted logs. {@code -Draft.storage.fuzz.rounds=N} multiplies the rounds for
 * each seed by N.
 */
class RotProperties {
  private static final int ROUNDS = Integer.getInteger("raft.storage.fuzz.rounds", 1);

  /** A log, its states, and where its last record begins. */
  private record Known(
      MemoryDisk disk, DurableState whole, DurableState withoutLast, String lastFile, long at) {}

  @Property(tries = 80, seed = "20260103")
  void flippedBitIsRepairedTruncatedOrRejected(@ForAll long seed) {
    for (int round = 0; round < ROUNDS; round++) {
      var random = new Random(seed + round);
      Known known = known(random);
      List<String> files = known.disk().list("raft");
      String name = files.get(random.nextInt(files.size()));
      byte[] bytes = known.disk().read("raft/" + name);
      int bit = random.nextInt(bytes.length * 8);
      bytes[bit / 8] ^= (byte) (1 << bit % 8);
      known.disk().put("raft/" + name, bytes);

      boolean lastRecord = name.equals(known.lastFile()) && bit / 8 >= known.at();
      judge(known, name, lastRecord);
    }
  }

  @Property(tries = 80, seed = "20260104")
  void recordAtAWrongOffsetIsRejected(@ForAll long seed) {
    var random = new Random(seed);
    Known known = known(random);
    String name = known.lastFile();
    byte[] bytes = known.disk().read("raft/" + name);
    List<StoredRecord> records =
        SegmentFormat.read(name, SegmentFormat.firstSequence(name), bytes).records();
    StoredRecord from = records.get(random.nextInt(records.size()));
    StoredRecord to = records.get(random.nextInt(records.size()));
    if (from.equals(to)) {
      return;
    }
    int length = SegmentFormat.RECORD_HEADER_BYTES + from.lengthBytes();
    if (to.offset() < known.at() && to.offset() + length > known.at()) {
      // Damage from there to the end of the log looks as if nothing had ever been written there.
      return;
    }
    byte[] moved = new byte[Math.max(bytes.length, (int) to.offset() + length)];
    System.arraycopy(bytes, 0, moved, 0, bytes.length);
    System.arraycopy(bytes, (int) from.offset(), moved, (int) to.offset(), length);
    known.disk().put("raft/" + name, moved);

    judge(known, name, to.offset() >= known.at());
  }

  @Property(tries = 80, seed = "20260105")
  void segmentsThatAreSwappedDoubledOrLostAreRejected(@ForAll long seed) {
    var random = new Random(seed);
    Known known = known(random);
    List<String> segments =
        known.disk().list("raft").stream().filter(SegmentFormat::isName).toList();
    if (segments.size() < 2) {
      return;
    }
    int one = random.nextInt(segments.size() - 1);
    int other = one + 1 + random.nextInt(segments.size() - one - 1);
    String first = "raft/" + segments.get(one);
    String second = "raft/" + segments.get(other);
    byte[] content = known.disk().read(first);
    switch (random.nextInt(4)) {
      case 0 -> {
        known.disk().put(first, known.disk().read(second));
        known.disk().put(second, content);
      }
      case 1 -> known.disk().put(second, content);
      case 2 -> known.disk().put(first, known.disk().read(second));
      default -> known.disk().delete(first);
    }

    Assertions.assertThrows(CorruptLogException.class, () -> open(known.disk()));
  }

  @Property(tries = 100, seed = "20260106")
  void recoveryNeverHangsOrFailsWithoutAPosition(@ForAll long seed) {
    for (int round = 0; round < ROUNDS; round++) {
      var random = new Random(seed + round);
      Known known = known(random);
      List<String> files = known.disk().list("raft");
      for (int change = random.nextInt(4); change >= 0; change--) {
        String path = "raft/" + files.get(random.nextInt(files.size()));
        known.disk().put(path, mutated(known.disk().read(path), random));
      }

      assertTrue(LogDump.render(known.disk(), "raft").startsWith("log-"), "the dump continues");
      try {
        open(known.disk());
      } catch (CorruptLogException error) {
        assertTrue(error.path().startsWith("raft/"), error.getMessage());
        assertTrue(error.offset() >= 0, error.getMessage());
      }
    }
  }

  /** With the right checksum, so that what is inside gets read. */
  @Property(tries = 200, seed = "20260107")
  void recordOfAnyBytesWithTheRightChecksumIsReadOrRejected(@ForAll long seed) {
    var random = new Random(seed);
    var disk = new MemoryDisk();
    byte[] body = new byte[1 + random.nextInt(60)];
    random.nextBytes(body);
    if (random.nextBoolean()) {
      // Begins as a record does, with any length.
      body[0] = (byte) (8 * (1 + random.nextInt(3)) + 2);
    }
    var record = ByteBuffer.allocate(SegmentFormat.RECORD_HEADER_BYTES + body.length);
    record.put(SegmentFormat.RECORD_HEADER_BYTES, body);
    SegmentFormat.putRecordHeader(record.array(), body.length, 1, SegmentFormat.HEADER_BYTES, 1);
    disk.put(
        "raft/" + SegmentFormat.name(1),
        ByteBuffer.allocate(SegmentFormat.HEADER_BYTES + record.capacity())
            .put(SegmentFormat.header(1))
            .put(record.array())
            .array());

    try {
      open(disk);
    } catch (CorruptLogException error) {
      assertEquals("raft/" + SegmentFormat.name(1), error.path());
    }
  }

  /** Lengths and head are whatever they are; the checksum is right. */
  @Property(tries = 200, seed = "20260108")
  void snapshotOfAnyBytesWithTheRightChecksumIsReadOrRejected(@ForAll long seed) {
    var random = new Random(seed);
    var disk = new MemoryDisk();
    try (WriteAheadLog log =
        WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT).log()) {
      log.write(Writes.persist(Writes.snapshot(7, 3)));
      log.sync();
    }
    String path = "raft/" + SnapshotFile.name(Writes.snapshot(7, 3).last());
    byte[] bytes = mutated(disk.read(path), random);
    if (bytes.length >= 16) {
      var buffer = ByteBuffer.wrap(bytes).putInt(0, 0x53534E31);
      if (random.nextBoolean()) {
        buffer.putInt(8, random.nextInt()).putInt(12, bytes.length - 16 - buffer.getInt(8));
      }
      var crc = new CRC32C();
      crc.update(bytes, 8, bytes.length - 8);
      buffer.putInt(4, (int) crc.getValue());
    }
    disk.put(path, bytes);

    try {
      open(disk);
    } catch (CorruptLogException error) {
      assertEquals(path, error.path());
    }
  }

  /**
   * Each offset after the damage looks like a long record, and recovery must not checksum them all.
   */
  @Example
  void segmentFullOfFalseHeadersIsRejectedQuickly() {
    var bytes = ByteBuffer.allocate(1 << 20).put(SegmentFormat.header(1));
    bytes.putInt(8).putInt(0).putLong(1);
    while (bytes.remaining() >= 16) {
      bytes.putInt(bytes.remaining() / 2).putInt(0).putLong(2);
    }
    var disk = new MemoryDisk();
    disk.put("raft/" + SegmentFormat.name(1), bytes.array());

    var error = Assertions.assertThrows(CorruptLogException.class, () -> open(disk));

    assertEquals(16, error.offset());
    // Only the limit on checksummed bytes gives this reason.
    assertTrue(error.getMessage().contains("too much behind it"), error.getMessage());
  }

  /** Expects the true content, or all but the last record where that is possible, or an error. */
  private static void judge(Known known, String name, boolean lastRecord) {
    try {
      DurableState state = open(known.disk()).state();
      assertTrue(
          state.equals(known.whole()) || (lastRecord && state.equals(known.withoutLast())),
          () -> name + " came back with " + state + " instead of " + known.whole());
    } catch (CorruptLogException error) {
      assertEquals("raft/" + name, error.path());
      assertTrue(error.offset() >= 0, error.getMessage());
    }
  }

  private static WriteAheadLog.Opened open(MemoryDisk disk) {
    var opened = WriteAheadLog.open(disk, "raft", new WriteAheadLog.Options(600));
    opened.log().close();
    return opened;
  }

  /** A log in which each write was synced, as a crash leaves it: with zeros at its end. */
  private static Known known(Random random) {
    var disk = new MemoryDisk();
    var ledger = new RecoverableStates(disk, 600);
    ledger.open();
    DurableState before = DurableState.EMPTY;
    int writes = 3 + random.nextInt(25);
    for (int i = 0; i < writes; i++) {
      DurableState held = ledger.latest();
      ledger.work(1, 30, random);
      ledger.sync();
      if (!ledger.latest().equals(held)) {
        before = held;
      }
    }
    String last = disk.list("raft").stream().filter(SegmentFormat::isName).toList().getLast();
    var content =
        SegmentFormat.read(last, SegmentFormat.firstSequence(last), disk.read("raft/" + last));
    return new Known(disk, ledger.latest(), before, last, content.records().getLast().offset());
  }

  private static byte[] mutated(byte[] bytes, Random random) {
    var list = new ArrayList<Byte>();
    for (byte each : bytes) {
      list.add(each);
    }
    int at = list.isEmpty() ? 0 : random.nextInt(list.size());
    switch (random.nextInt(5)) {
      case 0 -> list.subList(at, list.size()).clear();
      case 1 -> list.subList(at, Math.min(list.size(), at + 1 + random.nextInt(40))).clear();
      case 2 -> list.addAll(at, List.copyOf(list.subList(at / 2, at)));
      case 3 -> {
        for (int i = random.nextInt(64); i >= 0; i--) {
          list.add(at, (byte) random.nextInt());
        }
      }
      default -> {
        for (int i = at; i < Math.min(list.size(), at + 1 + random.nextInt(64)); i++) {
          list.set(i, random.nextBoolean() ? 0 : (byte) random.nextInt());
        }
      }
    }
    byte[] result = new byte[list.size()];
    for (int i = 0; i < result.length; i++) {
      result[i] = list.get(i);
    }
    return result;
  }
}
