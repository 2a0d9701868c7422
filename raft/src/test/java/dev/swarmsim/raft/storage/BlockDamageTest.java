package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.BlockFormat.BLOCK_BYTES;
import static dev.swarmsim.raft.storage.BlockFormat.STAMP_AT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Snapshot;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Damage to a reused segment, whose three records are followed by older ones, is found. */
class BlockDamageTest {
  private static final int RECORDS = 3;

  /** The content of the last command. Format SWL1 misses some damage to one of zeros. */
  enum Last {
    ONE_BLOCK(100, 1),
    THREE_BLOCKS(1200, 1),
    ZEROS(1200, 0);

    private final int bytes;
    private final int value;

    Last(int bytes, int value) {
      this.bytes = bytes;
      this.value = value;
    }
  }

  private final MemoryDisk disk = new MemoryDisk();
  private DurableState whole;
  private String path;
  private byte[] intact;
  private byte[] older;
  private byte[] otherFile;
  private int lastAt;
  private int end;

  private void write(Last last) {
    var ledger = new RecoverableStates(disk, 1 << 20, true);
    ledger.open();
    long index = 0;
    for (int segment = 0; segment < 2; segment++) {
      for (int i = 0; i < 20; i++) {
        append(ledger, ++index, 700, 7);
      }
      older = otherFile;
      otherFile = disk.read(newest());
      ledger.write(Writes.persist(Writes.snapshot(index, 1)));
      ledger.sync();
    }
    append(ledger, index + 1, 700, 9);
    append(ledger, index + 2, last.bytes, last.value);
    whole = ledger.latest();
    path = newest();
    intact = disk.read(path);
    var content = SegmentFormat.read(path, SegmentFormat.firstSequence(path.substring(5)), intact);
    assertEquals(RECORDS, content.records().size());
    assertEquals(1, content.blocks().orElseThrow().fileId());
    lastAt = (int) content.records().getLast().offset();
    end = (int) content.validBytes();
  }

  private static void append(RecoverableStates ledger, long index, int bytes, int value) {
    byte[] command = new byte[bytes];
    Arrays.fill(command, (byte) value);
    var entry = new Entry(index, 1, new Entry.Command(ByteString.copyFrom(command)));
    ledger.write(Writes.persist(List.of(entry)));
    ledger.sync();
  }

  private String newest() {
    return "raft/" + disk.list("raft").stream().filter(SegmentFormat::isName).toList().getLast();
  }

  /** Returns whether recovery rejects the segment, and asserts that it loses nothing otherwise. */
  private boolean isRejected(byte[] damaged) {
    MemoryDisk copy = disk.copy();
    copy.put(path, damaged);
    try {
      var reader = new LogReader(copy, "raft", Long.MAX_VALUE);
      Optional<Snapshot> snapshot = reader.read(true);
      assertEquals(whole, reader.image().state(snapshot));
      return false;
    } catch (CorruptLogException found) {
      assertEquals(path, found.path());
      return true;
    }
  }

  @ParameterizedTest
  @EnumSource
  void changedByteIsFoundUnlessItHoldsNoData(Last last) {
    write(last);
    for (int at = 0; at < end + 2 * BLOCK_BYTES; at++) {
      boolean data =
          at < BlockFormat.HEADER_BYTES + SegmentLink.BYTES
              || (at >= BLOCK_BYTES && at < end && at % BLOCK_BYTES < STAMP_AT);
      for (int value : new int[] {0, intact[at] ^ 1, ~intact[at]}) {
        byte[] damaged = intact.clone();
        damaged[at] = (byte) value;
        if (damaged[at] != intact[at]) {
          assertTrue(isRejected(damaged) || !data, "byte " + at);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"ONE_BLOCK, 1", "THREE_BLOCKS, 2", "ZEROS, 3"})
  void runOfRandomBytesIsFound(Last last, long seed) {
    write(last);
    var random = new Random(seed);
    for (int round = 0; round < 500; round++) {
      byte[] noise = new byte[16 + random.nextInt(3 * BLOCK_BYTES)];
      random.nextBytes(noise);
      byte[] damaged = intact.clone();
      int at = BLOCK_BYTES + random.nextInt(end - BLOCK_BYTES - 16);
      System.arraycopy(noise, 0, damaged, at, noise.length);

      assertTrue(isRejected(damaged), noise.length + " bytes at " + at);
    }
  }

  @ParameterizedTest
  @EnumSource
  void changedStampDoesNotMakeADamagedBlockLookTorn(Last last) {
    write(last);
    for (int bit = 0; bit < Long.SIZE; bit++) {
      byte[] damaged = intact.clone();
      damaged[end - BLOCK_BYTES + 40] ^= 1;
      damaged[end - 1 - bit / 8] ^= (byte) (1 << bit % 8);

      assertTrue(isRejected(damaged), "bit " + bit);
    }
  }

  @ParameterizedTest
  @EnumSource
  void lostWriteOfABlockBeforeTheLastRecordIsFound(Last last) {
    write(last);
    for (int at = 0; at < lastAt; at += BLOCK_BYTES) {
      assertTrue(isRejected(withBlock(older, at, at)), "older block at " + at);
      assertTrue(isRejected(withBlock(new byte[BLOCK_BYTES], 0, at)), "zeros at " + at);
    }
  }

  @ParameterizedTest
  @EnumSource
  void blockOfAnotherOffsetOrFileIsFoundEvenInTheLastRecord(Last last) {
    write(last);
    for (int at = BLOCK_BYTES; at < end; at += BLOCK_BYTES) {
      assertTrue(isRejected(withBlock(otherFile, at, at)), "other file at " + at);
      assertTrue(isRejected(withBlock(older, at + BLOCK_BYTES, at)), "older and moved at " + at);
      assertTrue(isRejected(withBlock(intact, at - BLOCK_BYTES, at)), "moved at " + at);
    }
  }

  @Test
  void zerosOverTheEndOfABlockAreFoundIfMoreOfItsRecordFollows() {
    write(Last.THREE_BLOCKS);
    byte[] damaged = intact.clone();
    Arrays.fill(damaged, lastAt + 100, lastAt + BLOCK_BYTES, (byte) 0);

    assertTrue(isRejected(damaged));
  }

  @Test
  void fileThatHasFallenBackToItsOlderContentIsRejected() {
    write(Last.ONE_BLOCK);

    assertTrue(isRejected(older));
  }

  @Test
  void lostLastRecordOfAnEarlierSegmentIsFound() {
    write(Last.ONE_BLOCK);
    var _ = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);

    assertTrue(isRejected(withBlock(older, lastAt, lastAt)));
    assertTrue(isRejected(withBlock(new byte[BLOCK_BYTES], 0, lastAt)));
  }

  private byte[] withBlock(byte[] source, int from, int to) {
    byte[] damaged = intact.clone();
    System.arraycopy(source, from, damaged, to, BLOCK_BYTES);
    return damaged;
  }
}
