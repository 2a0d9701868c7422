package dev.swarmsim.raftbench;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.NopRaftStore;
import io.microraft.persistence.RaftStore;
import io.microraft.statemachine.StateMachine;
import io.microraft.store.sqlite.RaftSqliteStore;
import io.microraft.transport.Transport;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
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
final class MicroRaftMember implements MeasuredMember {
  /** A member's index. */
  record Endpoint(int index) implements RaftEndpoint, Serializable {
    @Override
    public Object getId() {
      return index;
    }
  }

  static final String GROUP = "bench";

  private final RaftNode node;

  MicroRaftMember(TrialSetup setup) throws Exception {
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
    RaftStore store =
        setup.synced()
            ? RaftSqliteStore.create(
                setup.directory("member").resolve("raft.db").toFile(),
                MicroRaftCodec.MODELS,
                new MicroRaftCodec())
            : new NopRaftStore();
    var queues = new HashMap<RaftEndpoint, BlockingQueue<RaftMessage>>();
    for (int to = 0; to < MEMBERS; to++) {
      if (to != setup.index()) {
        queues.put(endpoints.get(to), sendTo(setup.port(to)));
      }
    }
    node =
        RaftNode.newBuilder()
            .setGroupId(GROUP)
            .setLocalEndpoint(endpoints.get(setup.index()))
            .setInitialGroupMembers(endpoints)
            .setConfig(config)
            .setTransport(new Outboxes(queues))
            .setStateMachine(new Machine(setup.state()))
            .setStore(store)
            .build();
    node.start().join();
    ServerSocketChannel port = SocketStreams.listen(setup.port(setup.index()));
    for (int peer = 1; peer < MEMBERS; peer++) {
      MemberThreads.repeat("receive", () -> receive(SocketStreams.of(port.accept())));
    }
  }

  @Override
  public boolean leads() {
    return node.getLocalEndpoint().equals(node.getTerm().getLeaderEndpoint());
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    return node.replicate(command);
  }

  private void receive(SocketStreams link) {
    try {
      while (true) {
        node.handle(MicroRaftCodec.read(link.in()));
      }
    } catch (IOException killed) {
      // The peer does not return.
    }
  }

  private static BlockingQueue<RaftMessage> sendTo(int port) {
    var queue = new LinkedBlockingQueue<RaftMessage>();
    MemberThreads.repeat(
        "send",
        () -> {
          try {
            DataOutputStream out = SocketStreams.of(SocketStreams.connect(port)).out();
            while (true) {
              for (RaftMessage next = queue.take(); next != null; next = queue.poll()) {
                MicroRaftCodec.write(next, out);
              }
              out.flush();
            }
          } catch (IOException killed) {
            queue.clear();
          }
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
