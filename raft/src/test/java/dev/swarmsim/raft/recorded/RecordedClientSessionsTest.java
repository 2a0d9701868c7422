package dev.swarmsim.raft.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.Wiring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member continues from a streamed snapshot and a log with client sessions that a release wrote.
 * {@link SessionRecorder} and {@link EndedSessionRecorder} have the commands.
 */
@Timeout(RealTime.TIMEOUT_SECONDS)
class RecordedClientSessionsTest {
  private static final Path RECORDED = Path.of("src/test/resources/recorded");

  /** A member's directory, and the address in its configuration. */
  private record Stored(String name, String address) {}

  private static final Stored OPEN_SESSIONS = new Stored("ssn2-078c7a8", "127.0.0.1:22616");
  private static final Stored ENDED_SESSIONS =
      new Stored("ended-sessions-393dc52", "127.0.0.1:11804");
  private static final Stored IN_SWL2 = new Stored("swl2-38a71d5", "127.0.0.1:28501");

  // The ids that SessionRecorder printed.
  private static final long EXPIRED = 3;
  private static final long BUSY = 5;
  private static final long IDLE = 6;
  private static final long LATEST = 8;

  // The ids that EndedSessionRecorder printed.
  private static final long ENDED_IN_SNAPSHOT = 3;
  private static final long ENDED_IN_LOG = 4;
  private static final long STILL_OPEN = 5;

  private final TcpWiring tcp = new TcpWiring();
  private final SessionRecorder.Transcript transcript = new SessionRecorder.Transcript();
  @TempDir private Path directory;
  private RaftServer server;

  private void startOnACopy(Stored member) throws IOException, InterruptedException {
    Recording.in(RECORDED.resolve(member.name() + "/member")).copyTo(directory);
    var elected = new CountDownLatch(1);
    var founders = Configuration.of(List.of(new Member(SessionRecorder.ID, member.address(), "")));
    var options =
        RaftServerOptions.founder(
                SessionRecorder.ID, SessionRecorder.CLUSTER, founders, new Storage.Files(directory))
            .metrics(
                new RaftMetrics() {
                  @Override
                  public void roleChanged(Effect.Role role, long term, Optional<MemberId> leader) {
                    if (role == Effect.Role.LEADER) {
                      elected.countDown();
                    }
                  }
                })
            .build();
    server =
        RaftServer.start(
            options, new SessionMachine(transcript, SessionRecorder.MAX_SESSIONS), onAFreePort());
    elected.await();
  }

  /** The recorded port may be taken by now. */
  private Wiring onAFreePort() {
    Wiring usual = tcp.wiring();
    String free = LoopbackPorts.freeAddress();
    return new Wiring(
        usual.loop(),
        usual.clientChannel(),
        usual.serverChannel(),
        _ -> usual.address().apply(free),
        usual.allocator());
  }

  @AfterEach
  void stop() {
    server.close();
    tcp.close();
  }

  @Test
  void retriedCommandsGetTheirFirstResultsAndAreNotApplied() throws Exception {
    startOnACopy(OPEN_SESSIONS);

    assertEquals(done("ab"), send(IDLE, 1, 1));
    assertEquals(done("abcd"), send(BUSY, 2, 2));
    assertEquals(done("abcde"), send(BUSY, 3, 2));
    assertEquals(done("abcdef"), send(LATEST, 1, 1));
    assertEquals(new SessionAnswer.Settled(1), send(BUSY, 1, 1));
    assertEquals(new SessionAnswer.Expired(EXPIRED), send(EXPIRED, 1, 1));

    assertEquals("abcdef", server.read(transcript::text).join());
  }

  /** This group began with one more entry, the limit of its results, so each id is one higher. */
  @Test
  void sessionsAreRestoredFromALogInSwl2AndContinue() throws Exception {
    startOnACopy(IN_SWL2);

    assertEquals(done("ab"), send(IDLE + 1, 1, 1));
    assertEquals(done("abcde"), send(BUSY + 1, 3, 2));
    assertEquals(done("abcdef"), send(LATEST + 1, 1, 1));
    assertEquals(new SessionAnswer.Expired(EXPIRED + 1), send(EXPIRED + 1, 1, 1));
    assertEquals(done("abcdefx"), send(BUSY + 1, 4, 4));
  }

  @Test
  void newSessionExpiresTheLeastRecentlyUsedOne() throws Exception {
    startOnACopy(OPEN_SESSIONS);

    long opened = SessionRecorder.open(server);

    assertEquals(new SessionAnswer.Expired(IDLE), send(IDLE, 2, 2));
    assertEquals(done("abcdefx"), send(BUSY, 4, 4));
    assertEquals(done("abcdefxx"), send(opened, 1, 1));
  }

  @Test
  void endedSessionsStayEndedAndTheOpenOneKeepsItsResults() throws Exception {
    startOnACopy(ENDED_SESSIONS);

    assertEquals(new SessionAnswer.Expired(ENDED_IN_SNAPSHOT), send(ENDED_IN_SNAPSHOT, 1, 1));
    assertEquals(new SessionAnswer.Expired(ENDED_IN_LOG), send(ENDED_IN_LOG, 2, 2));
    assertEquals(done("abc"), send(STILL_OPEN, 1, 1));
    assertEquals(done("abcd"), send(STILL_OPEN, 2, 1));
    assertEquals(done("abcdx"), send(STILL_OPEN, 3, 3));
  }

  private SessionAnswer send(long session, long sequence, long lowestUnanswered) {
    return SessionRecorder.send(
        server, SessionRecorder.command(session, sequence, lowestUnanswered, "x"));
  }

  private static SessionAnswer done(String result) {
    return new SessionAnswer.Done(ByteString.copyFromUtf8(result));
  }
}
