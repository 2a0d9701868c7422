package dev.swarmsim.bench;

import dev.swarmsim.raft.host.LoopbackPorts;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;

/** jgroups-raft over TCP, with its synced {@code FileBasedLog} or its {@code InMemoryLog}. */
final class JgroupsGroup implements MeasuredGroup {
  private final RaftHandle leader;

  JgroupsGroup(TrialSetup setup) throws Exception {
    List<Integer> ports = Stream.generate(LoopbackPorts::free).limit(MEMBERS).toList();
    String hosts =
        ports.stream().map(port -> "127.0.0.1[" + port + "]").collect(Collectors.joining(","));
    var members = new ArrayList<RaftHandle>();
    for (int i = 0; i < MEMBERS; i++) {
      String stack =
          """
          <config xmlns="urn:org:jgroups">
            <TCP bind_addr="127.0.0.1" bind_port="%d" port_range="0" tcp_nodelay="true" diag.enabled="false"/>
            <TCPPING initial_hosts="%s" port_range="0"/>
            <MERGE3/><FD_ALL3/><VERIFY_SUSPECT2/><pbcast.NAKACK2 use_mcast_xmit="false"/><UNICAST3/><pbcast.STABLE/>
            <raft.NO_DUPES/><pbcast.GMS print_local_addr="false" join_timeout="300"/><FRAG4/><raft.ELECTION/>
            <raft.RAFT members="m0,m1,m2" raft_id="m%d" log_class="%s" log_dir="%s" log_use_fsync="%b" max_log_size="%d"/>
          </config>
          """
              .formatted(
                  ports.get(i),
                  hosts,
                  i,
                  (setup.synced() ? FileBasedLog.class : InMemoryLog.class).getName(),
                  setup.directory("member", i),
                  setup.synced(),
                  setup.snapshotEveryCommands() * setup.commandBytes());
      var channel =
          new JChannel(new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8)))
              .name("m" + i);
      members.add(new RaftHandle(channel, new Machine(setup.states().get(i))));
      channel.connect("bench");
    }
    leader = TrialSetup.awaitLeader(members, RaftHandle::isLeader);
  }

  @Override
  public CompletionStage<?> propose(byte[] command) throws Exception {
    return leader.setAsync(command, 0, command.length);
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
