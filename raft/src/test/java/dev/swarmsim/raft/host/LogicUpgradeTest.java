package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.session.SessionUpkeep;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sessions end only once all members support that. A member without sessions reports version 0, as
 * one of 0.2.0 does; {@code MixedReleaseRun} uses that release itself.
 */
@Timeout(60)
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
    start(2, new SessionMachine(new ListMachine()));
    RaftServer old = start(3, new ListMachine());
    long session = open();
    OptionsGroup.await(() -> old.status().appliedIndex() == session);

    assertFalse(closes(session));

    group.stop(3);
    start(3, new SessionMachine(new ListMachine()));
    OptionsGroup.await(() -> closes(session));
  }

  @Test
  void memberWithTheOldLogicIsIgnoredAfterwards() throws Exception {
    start(1, sessions);
    start(2, new SessionMachine(new ListMachine()));
    start(3, new SessionMachine(new ListMachine()));
    long session = open();
    OptionsGroup.await(() -> closes(session));
    group.stop(2);
    group.stop(3);

    start(3, new ListMachine());
    var result = group.leader().propose(new SessionCommand.Open().encode());

    OptionsGroup.await(() -> group.logged("ignores member 3"));
    assertFalse(result.isDone());
  }

  private RaftServer start(long id, StateMachine machine) {
    return group.start(
        group.options(id, new Storage.Files(directory.resolve(Long.toString(id)))), machine);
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
}
