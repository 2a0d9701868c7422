package dev.swarmsim.raftbench;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.transport.TcpWiring;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Our library with its defaults. */
final class SwarmsimMember implements MeasuredMember {
  private final RaftServer server;

  SwarmsimMember(TrialSetup setup) throws IOException {
    this(setup, RaftMetrics.NONE, new TcpWiring());
  }

  SwarmsimMember(TrialSetup setup, RaftMetrics metrics, TcpWiring wiring) throws IOException {
    var founders =
        Configuration.of(
            IntStream.range(0, MEMBERS)
                .mapToObj(i -> new Member(new MemberId(i + 1), setup.addresses(i).getFirst(), ""))
                .toList());
    Storage storage =
        setup.synced() ? new Storage.Files(setup.directory("member")) : new Storage.Memory();
    var options =
        RaftServerOptions.founder(new MemberId(setup.index() + 1), "bench", founders, storage);
    server =
        RaftServer.start(
            options.metrics(metrics).build(), new Machine(setup.state()), wiring.wiring());
  }

  @Override
  public boolean leads() {
    return server.status().leads();
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    return server.propose(UnsafeByteOperations.unsafeWrap(command));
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
