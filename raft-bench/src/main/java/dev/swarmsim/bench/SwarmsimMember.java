package dev.swarmsim.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.transport.TcpWiring;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Our library with its defaults. The members share one event loop. */
final class SwarmsimGroup implements MeasuredGroup {
  private final RaftServer leader;

  SwarmsimGroup(TrialSetup setup) throws Exception {
    this(setup, () -> RaftMetrics.NONE);
  }

  SwarmsimGroup(TrialSetup setup, Supplier<RaftMetrics> metrics) throws Exception {
    var founders =
        Configuration.of(
            IntStream.rangeClosed(1, MEMBERS)
                .mapToObj(id -> new Member(new MemberId(id), LoopbackPorts.freeAddress(), ""))
                .toList());
    var wiring = new TcpWiring();
    List<RaftServer> members = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      Storage storage =
          setup.synced() ? new Storage.Files(setup.directory("member", i)) : new Storage.Memory();
      var options = RaftServerOptions.founder(new MemberId(i + 1), "bench", founders, storage);
      // As the guide advises for large commands. For small ones, this is the default.
      options.raft(
          RaftConfig.local()
              .but()
              .entriesForSlowFollowers(setup.snapshotEveryCommands() / 10)
              .build());
      options.metrics(metrics.get());
      members.add(
          RaftServer.start(options.build(), new Machine(setup.states().get(i)), wiring.wiring()));
    }
    leader = TrialSetup.awaitLeader(members, member -> member.status().leads());
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    return leader.propose(UnsafeByteOperations.unsafeWrap(command));
  }

  private record Machine(CommandDigest state) implements StateMachine {
    @Override
    public ByteString apply(long index, ByteString command) {
      state.apply(command.asReadOnlyByteBuffer());
      return ByteString.EMPTY;
    }

    @Override
    public ByteString snapshot() {
      return ByteString.copyFromUtf8(Long.toString(state.snapshot()));
    }

    @Override
    public void restore(ByteString snapshot) {
      state.restore(Long.parseLong(snapshot.toStringUtf8()));
    }
  }
}
