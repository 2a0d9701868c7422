package dev.swarmsim.raftbench;

import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;

/** jgroups-raft over TCP, with its synced {@code FileBasedLog} or its {@code InMemoryLog}. */
final class JgroupsMember implements MeasuredMember {
  private final RaftHandle handle;

  JgroupsMember(TrialSetup setup) throws Exception {
    String hosts =
        IntStream.range(0, MEMBERS)
            .mapToObj(i -> "127.0.0.1[" + setup.port(i) + "]")
            .collect(Collectors.joining(","));
    String stack =
        """
        <config xmlns="urn:org:jgroups">
          <TCP bind_addr="127.0.0.1" bind_port="%d" port_range="0" tcp_nodelay="true" diag.enabled="false"/>
          <TCPPING initial_hosts="%s" port_range="0"/>
          <MERGE3/><FD_SOCK2 bind_addr="127.0.0.1"/><FD_ALL3/><VERIFY_SUSPECT2/>
          <pbcast.NAKACK2 use_mcast_xmit="false"/><UNICAST3/><pbcast.STABLE/>
          <raft.NO_DUPES/><pbcast.GMS print_local_addr="false" join_timeout="300"/><FRAG4/><raft.ELECTION/>
          <raft.RAFT members="m0,m1,m2" raft_id="m%d" log_class="%s" log_dir="%s" log_use_fsync="%b" max_log_size="%d"/>
        </config>
        """
            .formatted(
                setup.port(setup.index()),
                hosts,
                setup.index(),
                (setup.synced() ? FileBasedLog.class : InMemoryLog.class).getName(),
                setup.directory("member"),
                setup.synced(),
                setup.snapshotEveryCommands() * setup.commandBytes());
    var channel =
        new JChannel(new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8)))
            .name("m" + setup.index());
    handle = new RaftHandle(channel, new Machine(setup.state()));
    channel.connect("bench");
  }

  @Override
  public boolean leads() {
    return handle.isLeader();
  }

  @Override
  public CompletionStage<?> propose(byte[] command) throws Exception {
    return handle.setAsync(command, 0, command.length);
  }

  private record Machine(CommandDigest state) implements StateMachine {
    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
      state.apply(ByteBuffer.wrap(data, offset, length));
      return null;
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
      state.restore(in.readLong());
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
      out.writeLong(state.snapshot());
    }
  }
}
