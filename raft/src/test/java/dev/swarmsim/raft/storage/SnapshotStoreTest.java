package dev.swarmsim.raft.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Snapshot;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotStoreTest {
  private static final LogPosition LAST = new LogPosition(7, 3);
  private static final Configuration MEMBERS =
      Configuration.of(List.of(new Member(new MemberId(1), "a:1", "")));
  private static final String PATH = "raft/" + SnapshotFile.name(LAST);

  private final MemoryDisk disk = new MemoryDisk();
  private final SnapshotStore store = new SnapshotStore(disk, "raft");

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1024, 256 << 10, (1 << 20) + 3})
  void streamedDataIsReadBackWithItsChecksum(int size) throws IOException {
    byte[] data = new byte[size];
    new SplittableRandom(size).nextBytes(data);
    SnapshotDraft draft = store.create(LAST, MEMBERS);
    draft.stream(_ -> {}).write(data);
    draft.commit();

    try (StoredSnapshot stored = store.open(LAST)) {
      stored.verify();
      assertArrayEquals(data, stored.stream(_ -> {}).readAllBytes());
      assertEquals(checksum(data), stored.checksum());
      assertEquals(MEMBERS, stored.configuration());
    }
  }

  @Test
  void snapshotOfTheOlderFormatIsStreamed() throws IOException {
    ByteString data = ByteString.copyFromUtf8("the state");
    SnapshotFile.write(disk, "raft", new Snapshot(LAST, MEMBERS, data));

    try (StoredSnapshot stored = store.open(LAST)) {
      assertEquals(data, ByteString.readFrom(stored.stream(_ -> {})));
      assertEquals(checksum(data.toByteArray()), stored.checksum());
    }
  }

  @Test
  void everyFlippedBitAndEveryCutIsDetected() {
    SnapshotDraft draft = store.create(LAST, MEMBERS);
    draft.append(ByteString.copyFromUtf8("the state"));
    draft.commit();
    byte[] whole = disk.read(PATH);

    for (int bit = 0; bit < 8 * whole.length; bit++) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << (bit % 8));
      for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, bit / 8))) {
        disk.put(PATH, damaged);
        assertThrows(CorruptLogException.class, () -> store.load(LAST, false));
      }
    }
  }

  @Test
  void completePartStillLacksItsLastByte() {
    try (SnapshotDraft draft = store.receive(LAST, MEMBERS, 1)) {
      draft.append(ByteString.copyFromUtf8("12345"));
    }

    assertEquals(4, store.receive(LAST, MEMBERS, 1).size());
  }

  @Test
  void partWithAnotherChecksumIsReplaced() {
    try (SnapshotDraft draft = store.receive(LAST, MEMBERS, 1)) {
      draft.append(ByteString.copyFromUtf8("12345"));
    }

    assertEquals(0, store.receive(LAST, MEMBERS, 2).size());
    assertEquals(1, disk.list("raft").size());
  }

  @Test
  void draftWhoseSyncFailedIsNeverCommitted() {
    SnapshotDraft draft = store.create(LAST, MEMBERS);
    disk.startFailing();
    assertThrows(DiskException.class, () -> draft.append(ByteString.copyFrom(new byte[1 << 20])));

    var error = assertThrows(DiskException.class, draft::commit);

    assertTrue(
        error.getMessage().contains("an earlier write or sync has failed"), error.getMessage());
  }

  private static int checksum(byte[] data) {
    var crc = new CRC32C();
    crc.update(data);
    return (int) crc.getValue();
  }
}
