package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.storage.CorruptLogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members that start with an empty directory, or with the wrong one. Member 1 leads. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class LostLogTest {
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final MemberId THREE = new MemberId(3);

  private final TestGroup group = new TestGroup();

  @TempDir private Path directory;

  @AfterEach
  void close() {
    group.close();
  }

  @Test
  void emptiedFounderStopsWithAdviceWhileTheGroupContinues() throws Exception {
    found(3);
    group.stop(TWO);

    String advice = awaitStop(group.startOn(TWO, files("empty")));

    assertTrue(advice.contains("add it under a new id"), advice);
    assertEquals("2", group.propose("b"));
  }

  @Test
  void memberInMemoryStopsAfterARestart() throws Exception {
    group.found(3, _ -> new Storage.Memory());
    commit();
    group.stop(TWO);

    assertTrue(awaitStop(group.startAgain(TWO)).contains("another directory"));
  }

  @Test
  void memberContinuesOnceItsVolumeIsMountedAgain() throws Exception {
    found(3);
    group.stop(TWO);
    awaitStop(group.startOn(TWO, files("empty")));
    group.stop(TWO);

    RaftServer member = group.startOn(TWO, files("2"));
    group.propose("b");

    group.awaitApplied(List.of("a", "b"));
    assertEquals(Optional.empty(), member.status().failure());
  }

  @Test
  void rejectedDirectoryNeitherStartsAgainNorBecomesANewCluster() throws Exception {
    found(3);
    group.stop(TWO);
    awaitStop(group.startOn(TWO, files("empty")));
    group.stopAll();

    assertThrows(LostLogException.class, () -> group.startOn(TWO, files("empty")));
    var self = new Member(TWO, "127.0.0.1:1", "");
    assertThrows(
        IllegalArgumentException.class, () -> Rescue.forceNewCluster(files("empty"), self));
  }

  @Test
  void copyOfAnotherMembersLogDoesNotStart() throws Exception {
    found(3);
    group.stopAll();
    Files.createDirectory(directory.resolve("copy"));
    copy("3/raft", "copy/raft");

    var error =
        assertThrows(IllegalArgumentException.class, () -> group.startOn(TWO, files("copy")));

    assertTrue(error.getMessage().contains("belongs to member 3"), error.getMessage());
  }

  @Test
  void lostMemberCannotBeAddedAgain() throws Exception {
    Member lost = group.found(3, this::files).voters().getLast();
    commit();
    // Only the leader is left to reject it, and so is sure to know of the loss.
    group.stop(TWO);
    group.stop(THREE);
    awaitStop(group.startOn(THREE, files("empty")));
    group.startAgain(TWO);
    group.change(_ -> new MembershipChange.Remove(THREE));

    var error =
        assertThrows(
            ExecutionException.class, () -> group.change(_ -> new MembershipChange.AddVoter(lost)));

    assertTrue(error.getMessage().contains("its id stays taken"), error.getMessage());
  }

  @Test
  void emptiedJoinerStops() throws Exception {
    found(3);
    Member joiner = group.join(4, files("4"));
    group.change(_ -> new MembershipChange.AddLearner(joiner));
    group.awaitApplied(List.of("a"));
    // The next leader has no record of what the joiner has acknowledged.
    group.stop(ONE);
    group.stop(joiner.id());
    group.startAgain(ONE);

    assertTrue(awaitStop(group.startOn(joiner.id(), files("empty"))).contains("another directory"));
  }

  @Test
  void emptyVotersOfAJointChangeDoNotWaitForEachOther() throws Exception {
    found(1);

    addTwoVoters();

    assertEquals("2", group.propose("b"));
    group.awaitApplied(List.of("a", "b"));
  }

  @Test
  void soleFounderStopsIfItsGroupHasGrown() throws Exception {
    found(1);
    addTwoVoters();
    RaftServer first = group.awaitLeader();
    first.transferLeadership(TWO).get();
    group.stop(ONE);

    awaitStop(group.startOn(ONE, files("empty")));

    assertEquals("2", group.propose("b"));
  }

  @Test
  void memberWhoseLogFilesAreDeletedDoesNotStart() throws Exception {
    found(1);
    group.stopAll();
    Files.move(directory.resolve("1/raft"), directory.resolve("elsewhere"));

    // The first attempt must not leave a new log, which the second would accept.
    assertThrows(LostLogException.class, () -> group.startAgain(ONE));
    assertThrows(LostLogException.class, () -> group.startAgain(ONE));
  }

  @Test
  void memberWithADamagedRosterDoesNotStart() throws Exception {
    found(1);
    group.stopAll();
    Path roster = directory.resolve("1/raft/roster");
    byte[] bytes = Files.readAllBytes(roster);
    bytes[bytes.length - 1] ^= 1;
    Files.write(roster, bytes);

    var corrupt = assertThrows(CorruptLogException.class, () -> group.startAgain(ONE));

    assertEquals("raft/roster", corrupt.path());
  }

  @Test
  void memberOfAnEarlierFoundingStops() throws Exception {
    found(3);
    group.stopAll();
    for (MemberId id : List.of(ONE, TWO, THREE)) {
      group.startOn(id, files("second-" + id));
    }
    // The same index and term as "a", so only the groups' ids tell the logs apart.
    group.propose("x");
    group.awaitApplied(List.of("x"));
    group.stop(THREE);

    String advice = awaitStop(group.startOn(THREE, files("3")));

    assertTrue(advice.contains("founded separately"), advice);
    assertEquals("2", group.propose("y"));
  }

  @Test
  void memberStopsIfItsCommittedEntriesContradictTheLeader() throws Exception {
    List<Member> members = group.found(3, this::files).voters();
    commit();
    // Member 1 falls back to this copy, and continues alone from there.
    group.stopAll();
    copy("1", "backup");
    group.startAgain();
    group.propose("b");
    group.awaitApplied(List.of("a", "b"));
    group.propose("c");
    group.awaitApplied(List.of("a", "b", "c"));
    group.stopAll();
    // Twice, because the first entry gets the term in which the others committed theirs.
    Rescue.forceNewCluster(files("backup"), members.get(0));
    Rescue.forceNewCluster(files("backup"), members.get(0));
    group.startOn(ONE, files("backup"));
    RaftServer returning = group.startAgain(TWO);

    group.change(_ -> new MembershipChange.AddLearner(members.get(1)));

    String advice = awaitStop(returning);
    assertTrue(advice.contains("contradicts what this member has committed"), advice);
  }

  private void found(int size) throws Exception {
    group.found(size, this::files);
    commit();
  }

  private void commit() throws Exception {
    group.propose("a");
    group.awaitApplied(List.of("a"));
  }

  private void addTwoVoters() throws Exception {
    List<MembershipChange.Single> both =
        List.of(
            new MembershipChange.AddVoter(group.join(2, files("2"))),
            new MembershipChange.AddVoter(group.join(3, files("3"))));
    group.change(_ -> new MembershipChange.Together(both, MembershipChange.Transition.AUTOMATIC));
    group.awaitApplied(List.of("a"));
  }

  private String awaitStop(RaftServer member) throws InterruptedException {
    group.await("it stops", () -> member.status().failure().isPresent());
    return assertInstanceOf(LostLogException.class, member.status().failure().orElseThrow())
        .getMessage();
  }

  private Storage files(Object name) {
    return new Storage.Files(directory.resolve(name.toString()));
  }

  private void copy(String from, String to) throws IOException {
    Path source = directory.resolve(from);
    try (var files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(to).resolve(source.relativize(file)));
      }
    }
  }
}
