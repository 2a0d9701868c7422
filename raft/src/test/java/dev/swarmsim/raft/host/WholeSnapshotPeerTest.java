package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.transport.LoopAlarm;
import dev.swarmsim.raft.transport.NettyTransport;
import dev.swarmsim.raft.transport.RaftCodec;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.Wiring;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member that streams snapshots, and one whose core holds them in memory, as that of earlier
 * releases does.
 */
class WholeSnapshotPeerTest {
  private static final Member OLD = new Member(new MemberId(1), "old:1", "");
  private static final Member NEW = new Member(new MemberId(2), "new:1", "");
  private static final RaftConfig CONFIG =
      RaftConfig.local().but().entriesForSlowFollowers(0).snapshotChunkBytes(4).build();

  private final Map<String, String> addresses =
      Map.of(
          OLD.address(), LoopbackPorts.freeAddress(), NEW.address(), LoopbackPorts.freeAddress());
  private final TcpWiring tcp = new TcpWiring();
  private final Wiring wiring = named(tcp.wiring());

  @AfterEach
  void close() {
    tcp.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1234", "a state of several chunks"})
  @Timeout(RealTime.TIMEOUT_SECONDS)
  void oldLeaderSendsItsSnapshotToANewMember(String state) throws Exception {
    var members = new Configuration(List.of(OLD), List.of(), List.of(NEW));
    var snapshot = new Snapshot(new LogPosition(5, 1), members, ByteString.copyFromUtf8(state));
    var restored = new CompletableFuture<ByteString>();
    var options = RaftServerOptions.joiner(NEW, "mixed", new Storage.Memory()).raft(CONFIG).build();

    try (var server = RaftServer.start(options, new Constant(state, restored), wiring)) {
      var old =
          new OldMember(
              new DurableState(
                  new HardState(1, Optional.empty(), 5), Optional.of(snapshot), List.of()));

      assertEquals(state, restored.get().toStringUtf8());
      old.replicating.get();
      assertEquals(Optional.empty(), server.status().failure());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1234", "a state of several chunks"})
  @Timeout(RealTime.TIMEOUT_SECONDS)
  void newLeaderSendsItsSnapshotToAnOldMember(String state) throws Exception {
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
                NEW.id(), "mixed", Configuration.of(List.of(NEW)), new Storage.Memory())
            .raft(CONFIG)
            .snapshotEveryEntries(2)
            .metrics(metrics)
            .build();

    try (var server =
        RaftServer.start(options, new Constant(state, new CompletableFuture<>()), wiring)) {
      written.get();
      var old = new OldMember(DurableState.EMPTY);
      server.change(new MembershipChange.AddLearner(OLD)).get();

      assertEquals(state, old.restored.get().toStringUtf8());
      old.applied.get();
    }
  }

  private Wiring named(Wiring real) {
    return new Wiring(
        real.loop(),
        real.clientChannel(),
        real.serverChannel(),
        name -> real.address().apply(addresses.get(name)),
        real.allocator());
  }

  private record Constant(String state, CompletableFuture<ByteString> restored)
      implements StateMachine {
    @Override
    public ByteString apply(long index, ByteString command) {
      return command;
    }

    @Override
    public ByteString snapshot() {
      return ByteString.copyFromUtf8(state);
    }

    @Override
    public void restore(ByteString snapshot) {
      restored.complete(snapshot);
    }
  }

  /** The core on the transport, with nothing between them. */
  private final class OldMember implements EffectPump.Handler, Transport.Listener<RaftEnvelope> {
    private final CompletableFuture<ByteString> restored = new CompletableFuture<>();
    private final CompletableFuture<Void> applied = new CompletableFuture<>();
    private final CompletableFuture<Void> replicating = new CompletableFuture<>();
    private final EffectPump pump;
    private final NettyTransport<RaftEnvelope> transport;
    private final LoopAlarm alarm = new LoopAlarm(wiring.loop(), this::wake);

    OldMember(DurableState found) {
      pump =
          new EffectPump(
              new RaftNode(OLD.id(), CONFIG, found, new SplittableRandom(1), nowNanos()), this);
      transport =
          new NettyTransport<>(
              wiring,
              NettyTransport.Settings.of(OLD.address(), "mixed"),
              new RaftCodec(),
              this,
              restored::completeExceptionally);
      transport.listen().addListener(_ -> wake());
    }

    private void wake() {
      pump.input(new Input.Woken());
    }

    @Override
    public long nowNanos() {
      return wiring.loop().ticker().nanoTime();
    }

    @Override
    public void stepped(Input input, List<Effect> effects) {
      if (pump.raft().followers().stream().anyMatch(follower -> follower.match() > 5)) {
        replicating.complete(null);
      }
    }

    @Override
    public void write(List<Effect.Persist> batch) {
      pump.written();
    }

    @Override
    public void send(MemberId to, Message message) {
      transport.send(NEW.address(), new RaftEnvelope(OLD.id(), to, message));
    }

    @Override
    public void perform(Effect effect) {
      if (effect instanceof Effect.Restore(var snapshot)) {
        restored.complete(snapshot.data());
      } else if (effect instanceof Effect.Apply) {
        applied.complete(null);
      }
    }

    @Override
    public void wakeAt(long deadlineNanos) {
      alarm.setNoLaterThan(deadlineNanos);
    }

    @Override
    public void received(String from, RaftEnvelope envelope) {
      pump.input(new Input.Received(envelope.from(), envelope.message()));
    }

    @Override
    public void reachable(String peer) {}

    @Override
    public void unreachable(String peer) {}
  }
}
