package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.storage.DiskException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Misuse of the library's API is reported to the caller and harms no other member. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class MisuseTest {
  private static final MemberId ONE = new MemberId(1);

  @TempDir private Path directory;

  @Test
  void nullArgumentIsRejectedAndTheMemberKeepsRunning() throws Exception {
    try (var group = LocalGroup.start(1, Optional.of(directory), ListMachine::new)) {
      RaftServer member = group.awaitLeader(RealTime.TIMEOUT_SECONDS, TimeUnit.SECONDS);

      assertThrows(NullPointerException.class, () -> member.propose(null));
      assertThrows(NullPointerException.class, () -> member.read(null));
      assertThrows(NullPointerException.class, () -> member.change(null));
      assertThrows(NullPointerException.class, () -> member.transferLeadership(null));

      assertEquals("1", member.propose(ByteString.copyFromUtf8("a")).get().toStringUtf8());
    }
  }

  @Test
  void invalidAddressIsReportedAndTheFilesAreReleased() throws Exception {
    var nowhere = assertThrows(IllegalArgumentException.class, () -> start("nowhere").close());

    assertTrue(nowhere.getMessage().contains("nowhere"), nowhere.getMessage());
    start(LoopbackPorts.freeAddress()).close();
  }

  @Test
  void fileInPlaceOfADirectoryIsReported() throws Exception {
    directory = Files.createFile(directory.resolve("file"));

    var error = assertThrows(DiskException.class, () -> start(LoopbackPorts.freeAddress()).close());

    assertTrue(error.getMessage().contains("file"), error.getMessage());
  }

  @Test
  void storageOfAnotherClusterIsRejected() throws Exception {
    start(LoopbackPorts.freeAddress()).close();
    var same = new Member(new MemberId(1), LoopbackPorts.freeAddress(), "");
    var options = RaftServerOptions.joiner(same, "other", new Storage.Files(directory)).build();

    var error =
        assertThrows(
            IllegalArgumentException.class,
            () -> RaftServer.start(options, new ListMachine()).close());

    assertEquals(
        "owner/name: the storage belongs to member 1 of cluster \"misuse\", not to member 1 of"
            + " cluster \"other\"; use this member's own directory, or delete the file if"
            + " the directory is correct and the file is damaged",
        error.getMessage());
  }

  @Test
  void storageOfAnotherMemberIsRejected() throws Exception {
    start(LoopbackPorts.freeAddress()).close();
    var other = new Member(new MemberId(2), LoopbackPorts.freeAddress(), "");
    var settings = RaftServerOptions.joiner(other, "misuse", new Storage.Files(directory)).build();

    var error =
        assertThrows(
            IllegalArgumentException.class,
            () -> RaftServer.start(settings, new ListMachine()).close());

    assertEquals(
        "the storage belongs to member 1, not to member 2; use this member's own directory, or an"
            + " empty one with a new id",
        error.getMessage());
    start(LoopbackPorts.freeAddress()).close();
  }

  @Test
  void messagesLongerThanAFrameAreRejectedAtAnyLength() {
    var self = new Member(ONE, "10.0.0.1:7101", "");
    var settings = RaftServerOptions.joiner(self, "misuse", new Storage.Memory()).build();
    for (int bytes : new int[] {4 << 20, Integer.MAX_VALUE}) {
      var config = settings.raft().but().maxMessageBytes(bytes).build();

      var error =
          assertThrows(IllegalArgumentException.class, () -> settings.but().raft(config).build());

      assertEquals(
          "maxFrameBytes (4194304) must be 65536 more than the largest message (" + bytes + ")",
          error.getMessage());
    }
  }

  @Test
  void memberMayBeClosedTwice() throws Exception {
    RaftServer member = start(LoopbackPorts.freeAddress());

    member.close();
    member.close();

    start(LoopbackPorts.freeAddress()).close();
  }

  @Test
  void memberThatIsNamedTwiceIsRejected() {
    var twice =
        List.of(
            new Member(ONE, "10.0.0.1:7101", ""),
            new Member(new MemberId(2), "10.0.0.2:7101", ""),
            new Member(ONE, "10.0.0.3:7101", ""));

    var error = assertThrows(IllegalArgumentException.class, () -> Configuration.of(twice));

    assertEquals("member 1 is named twice, at 10.0.0.1:7101 and 10.0.0.3:7101", error.getMessage());
  }

  private RaftServer start(String address) {
    var alone = Configuration.of(List.of(new Member(ONE, address, "")));
    var settings =
        RaftServerOptions.founder(ONE, "misuse", alone, new Storage.Files(directory)).build();
    return RaftServer.start(settings, new ListMachine());
  }
}
