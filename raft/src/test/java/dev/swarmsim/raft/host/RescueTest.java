package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.storage.DiskException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A survivor of a lost quorum continues alone. Uses real sockets and files. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class RescueTest {
  @TempDir Path directory;

  @Test
  void rescuedSurvivorKeepsAllAcknowledgedWrites() throws Exception {
    Member self;
    Storage storage;
    try (var group = new TestGroup()) {
      group.found(3, id -> new Storage.Files(directory.resolve("member-" + id)));
      // Every quorum now includes the survivor's disk, however slow it is.
      group.stop(new MemberId(3));
      RaftServer leader = group.awaitLeader();
      for (String command : List.of("a", "b", "c")) {
        leader.propose(ByteString.copyFromUtf8(command)).get();
      }
      self = leader.status().configuration().member(leader.status().id()).orElseThrow();
      storage = new Storage.Files(directory.resolve("member-" + self.id()));
      var running = assertThrows(DiskException.class, () -> Rescue.forceNewCluster(storage, self));
      assertTrue(running.getMessage().contains("member-" + self.id()), running.getMessage());
    }

    LogPosition first = Rescue.forceNewCluster(storage, self);
    LogPosition again = Rescue.forceNewCluster(storage, self);

    assertEquals(new LogPosition(first.index() + 1, first.term() + 1), again);
    var machine = new ListMachine();
    var settings = RaftServerOptions.joiner(self, TestGroup.CLUSTER, storage).build();
    try (var alone = RaftServer.start(settings, machine)) {
      while (!alone.status().leads()) {
        TimeUnit.MILLISECONDS.sleep(1);
      }
      alone.propose(ByteString.copyFromUtf8("d")).get();

      assertEquals(Configuration.of(List.of(self)), alone.status().configuration());
      assertEquals(List.of("a", "b", "c", "d"), alone.read(machine::commands).get());
    }
  }

  @Test
  void rescueOfAnEmptyDirectoryIsRejected() {
    var self = new Member(new MemberId(1), "127.0.0.1:1", "");

    var empty =
        assertThrows(
            IllegalArgumentException.class,
            () -> Rescue.forceNewCluster(new Storage.Files(directory.resolve("empty")), self));
    var memory =
        assertThrows(
            IllegalArgumentException.class,
            () -> Rescue.forceNewCluster(new Storage.Memory(), self));

    assertTrue(empty.getMessage().startsWith("found no log of member 1"), empty.getMessage());
    assertTrue(memory.getMessage().contains("in memory"), memory.getMessage());
  }
}
