package dev.swarmsim.raft.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftException;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftSettings;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.storage.WriteAheadLog;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.Wiring;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A key-value store of three members continues from the files of an earlier version. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class RecordedKeyValuesTest {
  private static final String CLUSTER = "swarmsim-raft-node";
  private static final long RETRY_MILLIS = 20;

  /** The members know each other by ports that may be taken by now. */
  private final Map<String, String> freeAddresses = new ConcurrentHashMap<>();

  @TempDir private Path directory;

  @Test
  void allAcknowledgedValuesAreReadAndWritesContinue() throws Exception {
    for (String member : Recording.MEMBERS) {
      Recording.of(member).copyTo(directory.resolve(member));
    }

    try (var group = new Group()) {
      group.assertHolds("colour", Optional.of("dark red"));
      group.assertHolds("size", Optional.empty());
      group.assertHolds("steps", Optional.of("xxxxxx"));
      group.assertHolds("after", Optional.of("the snapshot"));
      group.put("later", "1");
    }

    try (var group = new Group()) {
      group.assertHolds("colour", Optional.of("dark red"));
      group.assertHolds("after", Optional.of("the snapshot"));
      group.assertHolds("later", Optional.of("1"));
    }
  }

  private record Running(RaftServer server, KeyValueMachine store) {}

  private final class Group implements AutoCloseable {
    private final TcpWiring wiring = new TcpWiring();
    private final List<Running> members = new ArrayList<>();
    private final BlockingQueue<MemberId> leaders = new LinkedBlockingQueue<>();
    private MemberId leader;

    Group() throws InterruptedException {
      for (Member member : recordedMembers().voters()) {
        var storage = new Storage.Files(directory.resolve("key-values/member-" + member.id()));
        var settings =
            RaftSettings.founder(member.id(), CLUSTER, recordedMembers(), storage)
                .withMetrics(new Elections(member.id()));
        var store = new KeyValueMachine();
        members.add(
            new Running(
                RaftServer.start(settings, new SessionMachine(store), withFreeAddresses()), store));
      }
      leader = leaders.take();
    }

    private Wiring withFreeAddresses() {
      Wiring tcp = wiring.wiring();
      return new Wiring(
          tcp.loop(),
          tcp.clientChannel(),
          tcp.serverChannel(),
          name ->
              tcp.address()
                  .apply(
                      freeAddresses.computeIfAbsent(name, recorded -> LoopbackPorts.freeAddress())),
          tcp.allocator());
    }

    void put(String key, String value) throws InterruptedException, ExecutionException {
      var command = ByteString.copyFromUtf8("put " + key + " " + value);
      var _ = done(each -> each.server().propose(new SessionCommand.Alone(command).encode()));
    }

    void assertHolds(String key, Optional<String> value)
        throws InterruptedException, ExecutionException {
      for (Running member : members) {
        assertEquals(value, done(each -> member.server().read(() -> member.store().get(key))), key);
      }
    }

    /**
     * Repeats a request until the member that receives it knows the leader of the last election.
     */
    private <T> T done(Function<Running, CompletableFuture<T>> request)
        throws InterruptedException, ExecutionException {
      while (true) {
        try {
          return request.apply(members.get((int) leader.value() - 1)).get();
        } catch (ExecutionException e) {
          // A stall can change the leader during a put, which is safe to repeat.
          if (!(e.getCause() instanceof RaftException.NotLeader
              || e.getCause() instanceof RaftException.OutcomeUnknown)) {
            throw e;
          }
          MemberId elected = leaders.poll(RETRY_MILLIS, TimeUnit.MILLISECONDS);
          leader = elected == null ? leader : elected;
        }
      }
    }

    @Override
    public void close() {
      members.forEach(member -> member.server().close());
      wiring.close();
    }

    private final class Elections implements RaftMetrics {
      private final MemberId member;

      private Elections(MemberId member) {
        this.member = member;
      }

      @Override
      public void roleChanged(Effect.Role role, long term, Optional<MemberId> known) {
        if (role == Effect.Role.LEADER) {
          leaders.add(member);
        }
      }
    }
  }

  private static Configuration recordedMembers() {
    var disk = Recording.of(Recording.MEMBERS.getFirst()).disk();
    var opened = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);
    opened.log().close();
    return opened.state().snapshot().orElseThrow().configuration();
  }
}
