package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.transport.NettyTransport;
import dev.swarmsim.raft.transport.RaftCodec;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.Transport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A leader sends its data once to a follower whose disk is slow, and again if it was lost. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class SlowFollowerTest {
  private static final int COMMANDS = 60;

  /** Longer than an election timeout, which is 7.5 heartbeats. */
  private static final int STALL_HEARTBEATS = 12;

  /** Where the leader has what the follower lacks. */
  enum Source {
    HEAP,
    DISK_THEN_HEAP,
    SNAPSHOT
  }

  @TempDir private Path directory;
  private final Member leader = new Member(new MemberId(1), LoopbackPorts.freeAddress(), "");
  private final Member learner = new Member(new MemberId(2), LoopbackPorts.freeAddress(), "");
  private final OptionsGroup group = new OptionsGroup();
  private final TcpWiring tcp = new TcpWiring();

  @AfterEach
  void close() {
    group.close();
    tcp.close();
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsSentTwiceWhileTheFollowersDiskStalls(Source source) throws Exception {
    assertEquals(0, repeatsUntilCaughtUp(source, false));
  }

  @ParameterizedTest
  @EnumSource
  void lostMessageIsSentAgain(Source source) throws Exception {
    assertEquals(0, repeatsUntilCaughtUp(source, true));
  }

  private long repeatsUntilCaughtUp(Source source, boolean loses) throws Exception {
    var written = new CompletableFuture<Void>();
    var metrics =
        new RaftMetrics() {
          @Override
          public void snapshotWritten(long index, long bytes, long nanos) {
            written.complete(null);
          }
        };
    var options =
        RaftServerOptions.founder(
                leader.id(),
                "test",
                Configuration.of(List.of(leader)),
                new Storage.Files(directory))
            .raft(RaftConfig.local().but().maxMessageBytes(400).snapshotChunkBytes(50).build())
            .logCacheBytes(source == Source.HEAP ? 1 << 20 : 3000)
            .snapshotEveryEntries(source == Source.SNAPSHOT ? COMMANDS : 1000)
            .links(RealTime.LINKS)
            .metrics(metrics);
    group.start(options, new ListMachine());
    for (int i = 0; i < COMMANDS; i++) {
      group.leader().propose(ByteString.copyFromUtf8("c" + i)).get();
    }
    if (source == Source.SNAPSHOT) {
      written.get();
    }
    var follower = new ScriptedFollower(loses);
    group.leader().change(new MembershipChange.AddLearner(learner)).get();
    return follower.caughtUp.get();
  }

  /**
   * Loses the first message with data, or takes long to write it, and counts what it gets twice.
   */
  private final class ScriptedFollower implements Transport.Listener<RaftEnvelope> {
    private final CompletableFuture<Long> caughtUp = new CompletableFuture<>();
    private final NettyTransport<RaftEnvelope> transport;
    private final List<Message> unsent = new ArrayList<>();
    private boolean loses;
    private int stall;
    private long lastIndex;
    private long snapshotBytes;
    private long repeats;

    ScriptedFollower(boolean loses) {
      this.loses = loses;
      this.stall = loses ? 0 : STALL_HEARTBEATS;
      transport =
          new NettyTransport<>(
              tcp.wiring(),
              new NettyTransport.Settings(
                  learner.address(),
                  "test",
                  RealTime.LINKS,
                  NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES),
              new RaftCodec(),
              this,
              caughtUp::completeExceptionally);
      var _ = transport.listen().syncUninterruptibly();
    }

    @Override
    public void received(String from, RaftEnvelope envelope) {
      if (envelope.message() instanceof Message.Heartbeat heartbeat) {
        send(new Message.HeartbeatReply(heartbeat.term(), heartbeat.round(), 0));
        stall -= unsent.isEmpty() ? 0 : 1;
        // The log also has the founders, the leader's no-op and the new membership.
        if (heartbeat.commit() == COMMANDS + 3) {
          caughtUp.complete(repeats);
        }
      } else if (envelope.message() instanceof Message.AppendRequest append) {
        take(append);
      } else if (envelope.message() instanceof Message.SnapshotChunk chunk) {
        take(chunk);
      }
      if (stall == 0) {
        unsent.forEach(this::send);
        unsent.clear();
      }
    }

    private void take(Message.AppendRequest append) {
      long previous = append.previous().index();
      if (previous > lastIndex) {
        send(
            new Message.AppendRejected(
                append.term(), previous, new LogPosition(lastIndex, append.term())));
      } else if (loses) {
        loses = false;
      } else {
        long match = previous + append.entries().size();
        repeats += Math.min(match, lastIndex) - previous;
        lastIndex = Math.max(lastIndex, match);
        unsent.add(new Message.AppendAccepted(append.term(), match));
      }
    }

    private void take(Message.SnapshotChunk chunk) {
      if (loses) {
        loses = false;
        return;
      }
      if (chunk.offset() == snapshotBytes) {
        snapshotBytes += chunk.data().size();
      } else {
        repeats += chunk.data().size();
      }
      if (chunk.done()) {
        lastIndex = chunk.last().index();
        unsent.add(new Message.AppendAccepted(chunk.term(), lastIndex));
      } else if (unsent.isEmpty()) {
        unsent.add(new Message.SnapshotReply(chunk.term(), chunk.last(), snapshotBytes));
      }
    }

    private void send(Message message) {
      transport.send(leader.address(), new RaftEnvelope(learner.id(), leader.id(), message));
    }

    @Override
    public void reachable(String peer) {}

    @Override
    public void unreachable(String peer) {}
  }
}
