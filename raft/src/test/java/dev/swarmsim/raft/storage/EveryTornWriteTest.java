package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.BlockFormat.BLOCK_BYTES;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power during each write of a log that reuses its segments: with every subset of the
 * write's sectors, and after each of its bytes. The log must come back with nothing synced lost and
 * nothing old revived, and must go on.
 */
class EveryTornWriteTest {
  private static final int SEGMENT_BYTES = 20_000;
  private static final int COMMAND_BYTES = 2400;
  private static final int SNAPSHOT_EVERY = 7;

  /** Has no factor in common with a block, so that the cuts fall on all parts of one. */
  private static final int QUICK_STRIDE_BYTES = 37;

  private final MemoryDisk files = new MemoryDisk();
  private RecoverableStates ledger;
  private int strideBytes;
  private int overwrites;

  @ParameterizedTest
  @ValueSource(longs = 1)
  void logRecoversFromAnyPartOfAWrite(long seed) {
    tearEveryWrite(seed, 28, QUICK_STRIDE_BYTES);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void logRecoversFromACutAfterEachByte(long seed) {
    tearEveryWrite(seed, 60, 1);
  }

  private void tearEveryWrite(long seed, int steps, int stride) {
    var random = new Random(seed);
    var disk =
        new WatchedDisk(files) {
          @Override
          void beforeWrite(String path, int offset, byte[] bytes) {
            tear(path, offset, bytes);
          }
        };
    strideBytes = stride;
    ledger = new RecoverableStates(disk, SEGMENT_BYTES, true);
    ledger.open();
    ledger.write(Writes.persist(Writes.state(1, 1, 0)));
    ledger.sync();

    for (int index = 1; index <= steps; index++) {
      var command = new Entry.Command(ByteString.copyFrom(command(random)));
      ledger.write(Writes.persist(List.of(new Entry(index, 1, command))));
      ledger.sync();
      if (index % SNAPSHOT_EVERY == 0) {
        ledger.write(Writes.persist(Writes.snapshot(index - random.nextInt(2), 1)));
        ledger.sync();
      }
    }

    assertTrue(overwrites >= 3, "too few writes replaced old records: " + overwrites);
  }

  /** Returns zeros, random bytes, blocks from the log, or a block of a record yet to come. */
  private byte[] command(Random random) {
    String name = files.list("raft").stream().filter(SegmentFormat::isName).toList().getLast();
    byte[] segment = files.read("raft/" + name);
    byte[] command = new byte[random.nextInt(COMMAND_BYTES)];
    switch (random.nextInt(4)) {
      case 0 -> random.nextBytes(command);
      case 1 -> System.arraycopy(segment, BLOCK_BYTES, command, 0, command.length);
      case 2 -> {
        var content = SegmentFormat.read(name, SegmentFormat.firstSequence(name), segment);
        long later = SegmentFormat.firstSequence(name) + content.records().size() + 1;
        var block = ByteBuffer.allocate(BLOCK_BYTES);
        content
            .blocks()
            .orElseThrow()
            .seal(block, 0, content.validBytes() + BLOCK_BYTES, later, 100);
        return block.array();
      }
      default -> Arrays.fill(command, (byte) 0);
    }
    return command;
  }

  private void tear(String path, int offset, byte[] bytes) {
    byte[] old = files.read(path);
    byte[] grown = Arrays.copyOf(old, Math.max(old.length, offset + bytes.length));
    var changed = new ArrayList<Integer>();
    for (int at = 0; at < bytes.length; at += BLOCK_BYTES) {
      int end = Math.min(bytes.length, at + BLOCK_BYTES);
      if (!Arrays.equals(bytes, at, end, grown, offset + at, offset + end)) {
        changed.add(at);
      }
    }
    if (path.endsWith(".wal")
        && changed.stream().anyMatch(at -> ByteBuffer.wrap(grown).getLong(offset + at) != 0)) {
      overwrites++;
    }
    for (int subset = 0; subset < 1 << changed.size(); subset++) {
      byte[] torn = grown.clone();
      for (int i = 0; i < changed.size(); i++) {
        if ((subset >> i & 1) == 1) {
          int at = changed.get(i);
          System.arraycopy(bytes, at, torn, offset + at, Math.min(BLOCK_BYTES, bytes.length - at));
        }
      }
      assertRecovers(path, torn);
    }
    int last = changed.isEmpty() ? 0 : Math.min(bytes.length, changed.getLast() + BLOCK_BYTES);
    for (int kept = 1; kept < last; kept += strideBytes) {
      byte[] torn = grown.clone();
      System.arraycopy(bytes, 0, torn, offset, kept);
      assertRecovers(path, torn);
      if (offset + kept > old.length) {
        assertRecovers(path, Arrays.copyOf(torn, offset + kept));
      }
    }
  }

  private void assertRecovers(String path, byte[] torn) {
    MemoryDisk disk = files.copy();
    disk.put(path, torn);
    RecoverableStates after = ledger.on(disk);

    after.open();
    after.write(Writes.persist(Writes.state(1000, 1, 0)));
    after.sync();
    after.open();
  }
}
