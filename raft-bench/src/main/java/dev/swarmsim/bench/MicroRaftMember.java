package dev.swarmsim.bench;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.NopRaftStore;
import io.microraft.persistence.RaftStore;
import io.microraft.statemachine.StateMachine;
import io.microraft.store.sqlite.RaftSqliteStore;
import io.microraft.transport.Transport;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * MicroRaft with its SQLite store or without one. It has no transport, so it gets a plain one: a
 * socket and two threads for each direction between two members.
 */
final class MicroRaftGroup implements MeasuredGroup {
  /** A member's index. */
  record Endpoint(int index) implements RaftEndpoint, Serializable {
    @Override
    public Object getId() {
      return index;
    }
  }

  static final String GROUP = "bench";

  private final RaftNode leader;

  MicroRaftGroup(TrialSetup setup) throws Exception {
    List<RaftEndpoint> endpoints =
        IntStream.range(0, MEMBERS).<RaftEndpoint>mapToObj(Endpoint::new).toList();
    // The SQLite store writes a batch in hexadecimal into one statement, which is limited to 1 MB.
    int batch = setup.synced() ? Math.clamp(400_000 / setup.commandBytes(), 1, 1000) : 1000;
    var config =
        RaftConfig.newBuilder()
            .setLeaderHeartbeatPeriodSecs(1)
            .setAppendEntriesRequestBatchSize(batch)
            .setCommitCountToTakeSnapshot(setup.snapshotEveryCommands())
            .build();
    var members = new ArrayList<RaftNode>();
    var transports = new ArrayList<Outboxes>();
    for (int i = 0; i < MEMBERS; i++) {
      RaftStore store =
          setup.synced()
              ? RaftSqliteStore.create(
                  setup.directory("member", i).resolve("raft.db").toFile(),
                  MicroRaftCodec.MODELS,
                  new MicroRaftCodec())
              : new NopRaftStore();
      transports.add(new Outboxes(new HashMap<>()));
      members.add(
          RaftNode.newBuilder()
              .setGroupId(GROUP)
              .setLocalEndpoint(endpoints.get(i))
              .setInitialGroupMembers(endpoints)
              .setConfig(config)
              .setTransport(transports.get(i))
              .setStateMachine(new Machine(setup.states().get(i)))
              .setStore(store)
              .build());
    }
    for (int from = 0; from < MEMBERS; from++) {
      for (int to = 0; to < MEMBERS; to++) {
        if (from != to) {
          transports.get(from).queues().put(endpoints.get(to), connect(members.get(to)));
        }
      }
    }
    members.forEach(member -> member.start().join());
    leader =
        TrialSetup.awaitLeader(
            members,
            member -> member.getLocalEndpoint().equals(member.getTerm().getLeaderEndpoint()));
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    return leader.replicate(command);
  }

  private static BlockingQueue<RaftMessage> connect(RaftNode to) throws IOException {
    var queue = new LinkedBlockingQueue<RaftMessage>();
    var sockets = SocketPair.open();
    GroupThreads.repeat("receive", () -> to.handle(MicroRaftCodec.read(sockets.far().in())));
    GroupThreads.repeat(
        "send",
        () -> {
          for (RaftMessage next = queue.take(); next != null; next = queue.poll()) {
            MicroRaftCodec.write(next, sockets.near().out());
          }
          sockets.near().out().flush();
        });
    return queue;
  }

  private record Outboxes(Map<RaftEndpoint, BlockingQueue<RaftMessage>> queues)
      implements Transport {
    @Override
    public void send(RaftEndpoint to, RaftMessage message) {
      queues.get(to).add(message);
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true;
    }
  }

  private record Machine(CommandDigest state) implements StateMachine {
    @Override
    public Object runOperation(long index, Object operation) {
      if (operation instanceof byte[] command && command.length > 0) {
        state.apply(ByteBuffer.wrap(command));
      }
      return null;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept(state.snapshot());
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      state.restore((Long) chunks.getFirst());
    }

    @Override
    public Object getNewTermOperation() {
      return new byte[0];
    }
  }
}
