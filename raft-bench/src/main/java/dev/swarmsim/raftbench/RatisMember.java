package dev.swarmsim.raftbench;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;

/**
 * Apache Ratis over gRPC, with its segmented log and no snapshots. Its log in memory would keep all
 * commands in the heap, so that is the segmented one on a file system in memory.
 */
final class RatisMember implements MeasuredMember {
  private final RaftGroupId groupId = RaftGroupId.valueOf(new UUID(1, 1));
  private final ClientId client = ClientId.randomId();
  private final RaftServer server;
  private long calls;

  RatisMember(TrialSetup setup) throws Exception {
    List<RaftPeer> peers =
        IntStream.range(0, MEMBERS)
            .mapToObj(i ->
                RaftPeer.newBuilder()
                    .setId("m" + i)
                    .setAddress(setup.addresses(i).getFirst())
                    .build())
            .toList();
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(setup.directory("member").toFile()));
    // Under this load, the default of 150 ms leads to elections.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, setup.port(setup.index()));
    server =
        RaftServer.newBuilder()
            .setGroup(RaftGroup.valueOf(groupId, peers))
            .setProperties(properties)
            .setServerId(peers.get(setup.index()).getId())
            .setStateMachine(new Machine(setup.state()))
            .build();
    server.start();
  }

  @Override
  public boolean leads() throws IOException {
    return server.getDivision(groupId).getInfo().isLeaderReady();
  }

  @Override
  public CompletionStage<?> propose(byte[] command) throws IOException {
    var request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(groupId)
            .setCallId(++calls)
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(command)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    return server
        .submitClientRequestAsync(request)
        .thenAccept(reply -> {
          if (!reply.isSuccess()) {
            throw new CompletionException(reply.getException());
          }
        });
  }

  private static final class Machine extends BaseStateMachine {
    private final CommandDigest state;

    Machine(CommandDigest state) {
      this.state = state;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      var entry = transaction.getLogEntry();
      state.apply(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }
}
