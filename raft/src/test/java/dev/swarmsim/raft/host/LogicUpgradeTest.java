package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.session.SessionUpkeep;
import dev.swarmsim.raft.storage.ReadingDisk;
import dev.swarmsim.raft.storage.Verdict;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sessions end only once all members support that. A member without sessions reports version 0, as
 * one of 0.2.0 does; {@code MixedReleaseRun} uses that release itself.
 */
@Timeout(RealTime.TIMEOUT_SECONDS)
class LogicUpgradeTest {
  @TempDir private Path directory;
  private final OptionsGroup group = new OptionsGroup();
  private final SessionMachine sessions = new SessionMachine(new ListMachine());
  private RaftServer leader;

  @AfterEach
  void close() {
    group.close();
  }

  @Test
  void sessionEndsOnlyWhenEveryMemberHasTheNewLogic() throws Exception {
    start(1, sessions);
    long session = openWithAnOldMember();

    assertFalse(closes(session));

    group.stop(3);
    start(3, new SessionMachine(new ListMachine()));
    OptionsGroup.await(() -> closes(session));
  }

  @Test
  void memberWithTheOldLogicIsIgnoredAfterwards() throws Exception {
    start(1, sessions);
    start(2, new SessionMachine(new ListMachine()));
    RaftServer third = start(3, new SessionMachine(new ListMachine()));
    long session = open();
    OptionsGroup.await(() -> third.status().appliedIndex() == session);
    OptionsGroup.await(() -> closes(session));
    group.stop(2);
    group.stop(3);

    start(3, new ListMachine());
    var result = group.leader().propose(new SessionCommand.Open().encode());

    OptionsGroup.await(() -> group.logged("ignores member 3"));
    assertFalse(result.isDone());
  }

  @Test
  void newGroupEndsSessionsAlthoughAFounderNeverStarts() throws Exception {
    start(1, new SessionMachine(new ListMachine()));
    start(2, new SessionMachine(new ListMachine()));
    long session = open();

    restartLeader();

    assertTrue(closes(session));
  }

  @Test
  void lateOldFounderGetsNoCommandUntilItIsUpgraded() throws Exception {
    start(1, new SessionMachine(new ListMachine()));
    foundWithAnOldMember();
    group.stop(3);
    // After its restart, member 1 knows no version of member 3.
    group.stop(1);
    start(1, sessions);
    leader = group.leader();
    OptionsGroup.await(() -> leader.status().appliedIndex() == 3);
    group.stop(2);
    var result = leader.propose(new SessionCommand.Open().encode());

    RaftServer old = start(3, new ListMachine());
    OptionsGroup.await(() -> old.status().leader().isPresent());
    RaftServer second = start(2, new SessionMachine(new ListMachine()));
    OptionsGroup.await(() -> result.isDone() && second.status().appliedIndex() > 3);
    group.stop(3);

    // The founders, and at most the leader's two no-ops.
    assertTrue(lastStoredIndex(3) <= 3);
    RaftServer upgraded = start(3, new SessionMachine(new ListMachine()));
    OptionsGroup.await(() -> upgraded.status().appliedIndex() > 3);
  }

  private long lastStoredIndex(long id) {
    var disk = new ReadingDisk(directory.resolve(Long.toString(id)));
    return ((Verdict.Accepted) Verdict.of(disk, LogStore.DIRECTORY)).last().index();
  }

  @Test
  void closeIsRejectedWhileARestartedLeaderStillRestoresItsState() throws Exception {
    var options =
        group.options(1, new Storage.Files(directory.resolve("1"))).snapshotEveryEntries(1);
    group.start(
        options, new SessionMachine(new SlowRestore(CompletableFuture.completedFuture(null))));
    start(2, new SessionMachine(new ListMachine()));
    ByteString close = new SessionUpkeep(1 << 20, open()).encode();
    OptionsGroup.await(() -> group.logged("wrote the snapshot"));
    // A later write makes the snapshot's checkpoint durable.
    var _ = open();
    group.stop(1);
    var released = new CompletableFuture<Void>();
    group.start(options, new SessionMachine(new SlowRestore(released)));

    Throwable failure = group.leader().proposeIfSupported(close).handle((_, error) -> error).get();
    released.complete(null);

    assertInstanceOf(RaftException.Refused.class, failure);
  }

  @Test
  void silentMemberOfAnUpgradedGroupCanReturnWithItsOldRelease() throws Exception {
    start(1, new SessionMachine(new ListMachine()));
    long session = openWithAnOldMember();
    group.stop(3);
    restartLeader();

    assertFalse(closes(session));
    assertTrue(group.logged("the release of member 3 is unknown"), group.log.toString());

    long later = open();
    RaftServer old = start(3, new ListMachine());
    OptionsGroup.await(() -> old.status().appliedIndex() >= later);
  }

  @Test
  void resultsAtTheirLimitStopCommandsUntilTheOldMemberIsRemoved() throws Exception {
    start(1, sessions);
    long session = openWithAnOldMember();

    var error =
        assertThrows(
            CompletionException.class,
            () -> LongStream.rangeClosed(1, 100).forEach(number -> submit(session, number)));

    assertInstanceOf(RaftException.Refused.class, error.getCause());
    assertTrue(error.getMessage().contains("member 3 runs an older release"), error.getMessage());
    leader.change(new MembershipChange.Remove(new MemberId(3))).get();
    submit(session, 101);
  }

  private void submit(long session, long number) {
    leader
        .propose(new SessionCommand.InSession(session, number, 1, ByteString.EMPTY).encode())
        .join();
  }

  /** Starts the members 2 and 3, and waits until both have the leader's no-op. */
  private void foundWithAnOldMember() throws Exception {
    RaftServer second = start(2, new SessionMachine(new ListMachine()));
    RaftServer old = start(3, new ListMachine());
    OptionsGroup.await(() -> second.status().appliedIndex() == 2);
    OptionsGroup.await(() -> old.status().appliedIndex() == 2);
  }

  /** A read needs the old member, so member 1 knows its version before the first command. */
  private long openWithAnOldMember() throws Exception {
    foundWithAnOldMember();
    group.stop(2);
    group.leader().read(() -> 0).get();
    long session = open();
    RaftServer second = start(2, new SessionMachine(new ListMachine()));
    OptionsGroup.await(() -> second.status().appliedIndex() == session);
    return session;
  }

  private void restartLeader() throws Exception {
    group.stop(1);
    start(1, sessions);
    leader = group.leader();
    assertEquals(1, leader.read(sessions::openSessions).get());
  }

  private RaftServer start(long id, StateMachine machine) {
    return group.start(
        group
            .options(id, new Storage.Files(directory.resolve(Long.toString(id))))
            .maxResultBytes(2000),
        machine);
  }

  private long open() throws Exception {
    leader = group.leader();
    ByteString answer = leader.propose(new SessionCommand.Open().encode()).get();
    return ((SessionAnswer.Opened) SessionAnswer.decode(answer)).session();
  }

  private boolean closes(long session) {
    leader.proposeIfSupported(new SessionUpkeep(1 << 20, session).encode()).join();
    return leader.read(sessions::openSessions).join() == 0;
  }

  private record SlowRestore(CompletableFuture<Void> released) implements StreamingStateMachine {
    @Override
    public ByteString apply(long index, ByteString command) {
      return command;
    }

    @Override
    public SnapshotWriter captureSnapshot() {
      return _ -> {};
    }

    @Override
    public void restoreSnapshot(InputStream in) {
      released.join();
    }
  }
}
