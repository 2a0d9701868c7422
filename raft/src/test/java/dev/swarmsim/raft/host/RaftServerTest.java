package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.MemoryDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members over real sockets and real files. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class RaftServerTest {
  @TempDir private Path directory;
  private final TestGroup group = new TestGroup();

  @AfterEach
  void close() {
    group.close();
  }

  @Test
  void commandCompletesWhenItIsApplied() throws Exception {
    group.found(3, _ -> new Storage.Memory());

    assertEquals("1", group.propose("a"));
    assertEquals("2", group.propose("b"));
    group.awaitApplied(List.of("a", "b"));
  }

  @Test
  void followerNamesTheLeader() throws Exception {
    group.found(3, _ -> new Storage.Memory());
    RaftServer leader = group.awaitLeader();
    RaftServer follower = group.anyBut(leader);
    group.await("the follower knows its leader", () -> follower.status().leader().isPresent());

    var error = cause(follower.propose(bytes("a")));

    var notLeader = assertInstanceOf(RaftException.NotLeader.class, error);
    assertEquals(leader.status().id(), notLeader.leader().orElseThrow().id());
  }

  @Test
  void anotherMemberServesAfterTheLeaderStops() throws Exception {
    group.configure(RaftConfig.local());
    group.found(3, _ -> new Storage.Memory());
    group.proposeAtLeastOnce("a");

    group.stop(group.awaitLeader().status().id());
    group.proposeAtLeastOnce("b");

    // A stall causes a further election, after which a retry may repeat a command.
    ListMachine survivor = group.machine(group.members().getFirst());
    group.await("a survivor applied b", () -> survivor.commands().contains("b"));
    assertEquals(List.of("a", "b"), survivor.commands().stream().distinct().toList());
  }

  @Test
  void everyMemberReadsAcknowledgedWrites() throws Exception {
    group.found(3, _ -> new Storage.Memory());
    group.propose("a");
    RaftServer follower = group.anyBut(group.awaitLeader());
    group.await("the follower knows its leader", () -> follower.status().leader().isPresent());

    var seen = follower.read(() -> group.machine(follower).commands()).get();

    assertEquals(List.of("a"), seen);
  }

  @Test
  void acknowledgedWritesSurviveARestart() throws Exception {
    group.found(3, id -> new Storage.Files(directory.resolve("member-" + id)));
    // Every quorum now includes the disk of member 1, so it can be elected again.
    group.stop(new MemberId(3));
    group.propose("a");
    group.propose("b");

    group.stopAll();
    group.startAgain();

    assertEquals("3", group.propose("c"));
    group.awaitApplied(List.of("a", "b", "c"));
  }

  @Test
  void memberThatJoinsGetsASnapshot() throws Exception {
    group.found(1, id -> new Storage.Files(directory.resolve("member-" + id)), 10);
    for (int i = 0; i < 25; i++) {
      group.propose("c" + i);
    }
    Member joining = group.join(2, new Storage.Files(directory.resolve("member-2")));

    group.change(_ -> new MembershipChange.AddVoter(joining));

    group.propose("last");
    group.await("the joiner has everything", () -> group.machine(2).commands().size() == 26);
  }

  @Test
  void leadershipIsTransferred() throws Exception {
    // A transfer must end within an election timeout, here of hours. Only a sole voter is elected
    // without one, so the group grows from one member.
    group.configure(RaftConfig.local().but().electionTicks(1_000_000).build());
    group.found(1, _ -> new Storage.Memory());
    for (int id = 2; id <= 3; id++) {
      Member joining = group.join(id, new Storage.Memory());
      group.change(_ -> new MembershipChange.AddVoter(joining));
    }
    RaftServer leader = group.awaitLeader();
    MemberId target = group.anyBut(leader).status().id();

    leader.transferLeadership(target).get();

    group.await(
        "the target leads",
        () -> group.leader().map(one -> one.status().id()).equals(Optional.of(target)));
  }

  @Test
  void pendingRequestsFailOnClose() throws Exception {
    group.found(3, _ -> new Storage.Memory());
    RaftServer leader = group.awaitLeader();
    group.members().stream().filter(one -> !one.equals(leader)).toList().forEach(RaftServer::close);
    var proposal = leader.propose(bytes("a"));

    leader.close();

    assertInstanceOf(RaftException.class, cause(proposal));
    assertInstanceOf(RaftException.Stopped.class, cause(leader.propose(bytes("b"))));
  }

  @Test
  void failingDiskStopsTheMemberPermanently() throws Exception {
    var disk = new MemoryDisk();
    group.found(1, _ -> new Storage.OnDisk(disk));
    group.propose("a");

    disk.startFailing();
    var proposal = cause(group.awaitLeader().propose(bytes("b")));

    assertInstanceOf(RaftException.OutcomeUnknown.class, proposal);
    assertInstanceOf(
        DiskException.class, group.members().getFirst().status().failure().orElseThrow());
    assertTrue(group.leader().isEmpty());
  }

  @Test
  void applicationThatThrowsStopsTheMember() throws Exception {
    group.found(1, _ -> new Storage.Memory());

    var proposal = cause(group.awaitLeader().propose(bytes("explode")));

    assertInstanceOf(RaftException.OutcomeUnknown.class, proposal);
    assertEquals(
        "this machine explodes",
        group.members().getFirst().status().failure().orElseThrow().getMessage());
  }

  @Test
  void oversizedCommandIsRejected() throws Exception {
    group.found(1, _ -> new Storage.Memory());

    var error = cause(group.awaitLeader().propose(ByteString.copyFrom(new byte[2 << 20])));

    assertEquals(
        Effect.Refusal.TOO_LARGE, assertInstanceOf(RaftException.Refused.class, error).reason());
  }

  @Test
  void concurrentCommandsKeepTheirOrder() throws Exception {
    group.found(3, id -> new Storage.Files(directory.resolve("member-" + id)));
    RaftServer leader = group.awaitLeader();
    List<CompletableFuture<ByteString>> results = new ArrayList<>();

    for (int i = 1; i <= 2000; i++) {
      results.add(leader.propose(bytes("c" + i)));
    }

    for (int i = 1; i <= 2000; i++) {
      assertEquals(Integer.toString(i), results.get(i - 1).get().toStringUtf8());
    }
  }

  @Test
  void failedBindReleasesAllResources() throws Exception {
    Configuration founders = group.found(1, _ -> new Storage.Memory());
    var files = new Storage.Files(directory);
    var again =
        RaftServerOptions.founder(
                founders.voters().getFirst().id(), TestGroup.CLUSTER, founders, files)
            .build();

    assertThrows(CannotListenException.class, () -> RaftServer.start(again, new ListMachine()));

    group.stopAll();
    RaftServer.start(again, new ListMachine()).close();
  }

  @Test
  void closedMemberRejectsRequests() throws Exception {
    Configuration founders = group.found(1, _ -> new Storage.Memory());
    group.stopAll();
    var alone =
        RaftServer.start(
            RaftServerOptions.founder(
                    founders.voters().getFirst().id(),
                    TestGroup.CLUSTER,
                    founders,
                    new Storage.Memory())
                .build(),
            new ListMachine());

    alone.close();

    assertInstanceOf(RaftException.Stopped.class, cause(alone.propose(bytes("a"))));
    assertInstanceOf(RaftException.Stopped.class, cause(alone.propose(bytes("b"))));
    assertInstanceOf(RaftException.Stopped.class, cause(alone.read(() -> "c")));
  }

  @Test
  void closedLeaderNoLongerReportsLeadership() throws Exception {
    group.found(3, _ -> new Storage.Memory());
    RaftServer leader = group.awaitLeader();

    leader.close();

    assertFalse(leader.status().leads());
    assertEquals(Optional.empty(), leader.status().leader());
    assertEquals(Optional.empty(), leader.status().failure());
  }

  @Test
  void removalOfTheLeaderByItselfCompletes() throws Exception {
    group.found(3, _ -> new Storage.Memory());
    group.propose("a");

    assertDoesNotThrow(
        () -> group.change(leader -> new MembershipChange.Remove(leader.status().id())));
  }

  @Test
  void requestsQueuedBehindAFatalCommandComplete() throws Exception {
    group.found(1, _ -> new Storage.Memory());
    RaftServer member = group.awaitLeader();

    var exploding = member.propose(bytes("explode"));
    var read = member.read(() -> "b");
    var behind = member.propose(bytes("c"));

    assertInstanceOf(RaftException.OutcomeUnknown.class, cause(exploding));
    assertInstanceOf(RaftException.class, cause(read));
    assertInstanceOf(RaftException.class, cause(behind));
  }

  @Test
  void throwingQueryFailsOnlyItsCaller() throws Exception {
    group.found(1, _ -> new Storage.Memory());
    RaftServer member = group.awaitLeader();

    var query =
        member.read(() -> {
          throw new AssertionError("a bug in the query");
        });

    assertEquals("a bug in the query", cause(query).getMessage());
    assertEquals("1", group.propose("a"));
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static Throwable cause(CompletableFuture<?> future) {
    var failed =
        assertThrows(
            ExecutionException.class, () -> future.get(RealTime.TIMEOUT_SECONDS, TimeUnit.SECONDS));
    return failed.getCause();
  }
}
