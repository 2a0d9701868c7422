import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.host.Storage;
import java.nio.file.Path;
import java.util.List;

public final class Tickets implements StateMachine {
  private long last;

  @Override
  public ByteString apply(long index, ByteString command) {
    last++;
    return ByteString.copyFromUtf8("%s has number %d".formatted(command.toStringUtf8(), last));
  }

  @Override
  public ByteString snapshot() {
    return ByteString.copyFromUtf8(Long.toString(last));
  }

  @Override
  public void restore(ByteString snapshot) {
    last = Long.parseLong(snapshot.toStringUtf8());
  }

  /** Starts one of three members; each runs on its own machine. */
  public static RaftServer start(int id) {
    var founders =
        Configuration.of(
            List.of(
                new Member(new MemberId(1), "10.0.0.1:7101", ""),
                new Member(new MemberId(2), "10.0.0.2:7101", ""),
                new Member(new MemberId(3), "10.0.0.3:7101", "")));
    var storage = new Storage.Files(Path.of("/var/lib/tickets", "member-" + id));
    var options = RaftServerOptions.founder(new MemberId(id), "tickets", founders, storage).build();
    return RaftServer.start(options, new Tickets());
  }
}
