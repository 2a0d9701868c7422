package dev.swarmsim.bench;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import dev.swarmsim.raft.host.LoopbackPorts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * SOFAJRaft over Bolt, with its RocksDB log and no snapshots. It has no log in memory, so that is
 * an unsynced one on a file system in memory.
 */
final class SofaJraftGroup implements MeasuredGroup {
  private final Node leader;

  SofaJraftGroup(TrialSetup setup) throws Exception {
    // Bolt otherwise writes its own logs into the home directory.
    System.setProperty("logging.path", setup.scratch().toString());
    List<PeerId> peers =
        Stream.generate(() -> new PeerId("127.0.0.1", LoopbackPorts.free()))
            .limit(MEMBERS)
            .toList();
    var members = new ArrayList<Node>();
    for (int i = 0; i < MEMBERS; i++) {
      var options = new NodeOptions();
      options.setFsm(new Machine(setup.states().get(i)));
      options.setInitialConf(new Configuration(peers));
      options.setLogUri(setup.directory("log", i).toString());
      options.setRaftMetaUri(setup.directory("meta", i).toString());
      options.setDisableCli(true);
      options.getRaftOptions().setSync(setup.synced());
      members.add(new RaftGroupService("bench", peers.get(i), options).start());
    }
    leader = TrialSetup.awaitLeader(members, Node::isLeader);
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    var result = new CompletableFuture<Void>();
    leader.apply(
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
