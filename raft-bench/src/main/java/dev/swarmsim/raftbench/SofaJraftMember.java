package dev.swarmsim.raftbench;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * SOFAJRaft over Bolt, with its RocksDB log and no snapshots. It has no log in memory, so that is
 * an unsynced one on a file system in memory.
 */
final class SofaJraftMember implements MeasuredMember {
  private final Node node;

  SofaJraftMember(TrialSetup setup) throws Exception {
    // Bolt otherwise writes its own logs into the home directory.
    System.setProperty("logging.path", setup.scratch().toString());
    List<PeerId> peers =
        IntStream.range(0, MEMBERS).mapToObj(i -> new PeerId("127.0.0.1", setup.port(i))).toList();
    var options = new NodeOptions();
    options.setFsm(new Machine(setup.state()));
    options.setInitialConf(new Configuration(peers));
    options.setLogUri(setup.directory("log").toString());
    options.setRaftMetaUri(setup.directory("meta").toString());
    options.setDisableCli(true);
    options.getRaftOptions().setSync(setup.synced());
    node = new RaftGroupService("bench", peers.get(setup.index()), options).start();
  }

  @Override
  public boolean leads() {
    return node.isLeader();
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    var result = new CompletableFuture<Void>();
    node.apply(
        new Task(
            ByteBuffer.wrap(command),
            status -> {
              if (status.isOk()) {
                result.complete(null);
              } else {
                result.completeExceptionally(new IllegalStateException(status.toString()));
              }
            }));
    return result;
  }

  private static final class Machine extends StateMachineAdapter {
    private final CommandDigest state;

    Machine(CommandDigest state) {
      this.state = state;
    }

    @Override
    public void onApply(Iterator entries) {
      for (; entries.hasNext(); entries.next()) {
        state.apply(entries.getData());
        if (entries.done() != null) {
          entries.done().run(Status.OK());
        }
      }
    }
  }
}
