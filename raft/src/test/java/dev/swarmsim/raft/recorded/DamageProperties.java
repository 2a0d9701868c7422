package dev.swarmsim.raft.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.MemoryDisk;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** One byte of a recorded file is changed: the file is read as before, or not at all. */
class DamageProperties {
  private static final String OWNER = "owner/name";

  @Property(tries = 150, seed = "20261222")
  void changedByteInAnyFileIsFound(@ForAll long seed) {
    var random = new Random(seed);
    for (String name : recordings()) {
      Recording recording = Recording.of(name);
      DurableState undamaged = open(recording.disk());
      for (String path : recording.files().keySet()) {
        if (!path.equals(OWNER)) {
          byte[] bytes = recording.files().get(path);
          int used = usedBytes(bytes);
          // Half of the changes hit bytes that say something, and not the room behind them.
          int at = random.nextInt(random.nextBoolean() ? used : bytes.length);
          int change = 1 + random.nextInt(255);
          assertFound(recording, path, at, change, undamaged);
        }
      }
    }
  }

  @Property(tries = 150, seed = "20261223")
  void changedByteInTheOwnersNameIsFound(@ForAll long seed) {
    var random = new Random(seed);
    Recording recording = Recording.of(Recording.MEMBERS.getFirst());
    MemoryDisk disk = recording.disk();
    disk.put(OWNER, changed(recording.files().get(OWNER), random));
    var founders = Configuration.of(List.of(new Member(new MemberId(1), "127.0.0.1:1", "")));
    var settings =
        RaftServerOptions.founder(
                new MemberId(1), "swarmsim-raft-node", founders, new Storage.OnDisk(disk))
            .build();

    var error =
        assertThrows(
            IllegalArgumentException.class,
            () -> RaftServer.start(settings, new KeyValueMachine()));

    assertTrue(error.getMessage().startsWith(OWNER), error.getMessage());
  }

  private static byte[] changed(byte[] bytes, Random random) {
    byte[] changed = bytes.clone();
    changed[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
    return changed;
  }

  private static void assertFound(
      Recording recording, String path, int at, int change, DurableState undamaged) {
    byte[] bytes = recording.files().get(path).clone();
    bytes[at] ^= (byte) change;
    if (bytes[at] == 0 && at == usedBytes(recording.files().get(path)) - 1) {
      // A write that a crash cut off before its last byte looks the same.
      return;
    }
    MemoryDisk disk = recording.disk();
    disk.put(path, bytes);
    try {
      assertEquals(undamaged, open(disk), () -> "byte %d of %s".formatted(at, path));
    } catch (CorruptLogException found) {
      assertEquals(path, found.path());
      assertTrue(found.offset() <= at, found.getMessage());
    }
  }

  private static List<String> recordings() {
    return Stream.concat(
            Stream.of(Recording.ENTRIES, Recording.SNAPSHOT, Recording.CUT),
            Recording.MEMBERS.stream())
        .toList();
  }

  private static DurableState open(MemoryDisk disk) {
    var opened = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);
    opened.log().close();
    return opened.state();
  }

  private static int usedBytes(byte[] bytes) {
    int used = bytes.length;
    while (used > 0 && bytes[used - 1] == 0) {
      used--;
    }
    return used;
  }
}
