package dev.swarmsim.raft.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.LostLogException;
import dev.swarmsim.raft.host.RaftException;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.kv.KeyValueMembers;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.storage.WriteAheadLog;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.Wiring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
  private static final Path WITHOUT_IDS = Path.of("src/test/resources/recorded/group-9950b02");
  private static final Configuration OF_THE_GUIDE =
      KeyValueMembers.parse(
          List.of(
              "1=127.0.0.1:7101/127.0.0.1:7201",
              "2=127.0.0.1:7102/127.0.0.1:7202",
              "3=127.0.0.1:7103/127.0.0.1:7203"));

  /** The members know each other by ports that may be taken by now. */
  private final Map<String, String> freeAddresses = new ConcurrentHashMap<>();

  @TempDir private Path directory;

  @Test
  void allAcknowledgedValuesAreReadAndWritesContinue() throws Exception {
    for (String member : Recording.MEMBERS) {
      Recording.of(member).copyTo(directory.resolve(member));
    }

    try (var group = new Group(directory.resolve("key-values"), recordedMembers())) {
      group.start(1, 2, 3);
      group.assertHolds("colour", Optional.of("dark red"));
      group.assertHolds("size", Optional.empty());
      group.assertHolds("steps", Optional.of("xxxxxx"));
      group.assertHolds("after", Optional.of("the snapshot"));
      group.put("later", "1");
    }

    try (var group = new Group(directory.resolve("key-values"), recordedMembers())) {
      group.start(1, 2, 3);
      group.assertHolds("colour", Optional.of("dark red"));
      group.assertHolds("after", Optional.of("the snapshot"));
      group.assertHolds("later", Optional.of("1"));
    }
  }

  @Test
  void groupWithoutDirectoryIdsContinuesAndRestarts() throws Exception {
    copyWithoutIds(1, 2, 3);

    for (int start = 0; start < 2; start++) {
      try (var group = new Group(directory, OF_THE_GUIDE)) {
        group.start(1, 2, 3);
        group.assertHolds("colour", Optional.of("blue"));
        group.assertHolds("invoice", Optional.of("paid"));
        group.assertHolds("receipt", Optional.of("sent"));
        group.put("later", "1");
      }
    }
  }

  @Test
  void memberThatLosesItsDiskInTheUpgradeStops() throws Exception {
    copyWithoutIds(1, 3);

    try (var group = new Group(directory, OF_THE_GUIDE)) {
      // Member 3 lacks the invoice, and would win with the vote of the empty member.
      group.start(2, 3);
      assertInstanceOf(LostLogException.class, group.awaitFailure(2));

      group.start(1);
      group.assertHolds("invoice", Optional.of("paid"));
    }
  }

  private void copyWithoutIds(int... members) throws IOException {
    for (int id : members) {
      Recording.in(WITHOUT_IDS.resolve("member-" + id)).copyTo(directory.resolve("member-" + id));
    }
  }

  private record Running(RaftServer server, KeyValueMachine store) {}

  private final class Group implements AutoCloseable {
    private final TcpWiring wiring = new TcpWiring();
    private final Path directories;
    private final Configuration founders;
    private final Map<MemberId, Running> members = new TreeMap<>();
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
    private final BlockingQueue<MemberId> leaders = new LinkedBlockingQueue<>();
    private MemberId leader;

    Group(Path directories, Configuration founders) {
      this.directories = directories;
      this.founders = founders;
    }

    void start(int... ids) {
      for (int id : ids) {
        var member = new MemberId(id);
        var storage = new Storage.Files(directories.resolve("member-" + id));
        var options =
            RaftServerOptions.founder(member, CLUSTER, founders, storage)
                .metrics(new Events(member))
                .build();
        var store = new KeyValueMachine();
        var server = RaftServer.start(options, new SessionMachine(store), withFreeAddresses());
        members.put(member, new Running(server, store));
      }
    }

    /** Waits until a member has stopped with an error, and takes it out of the group. */
    Throwable awaitFailure(int id) throws InterruptedException {
      Throwable cause = failures.take();
      try (RaftServer server = members.remove(new MemberId(id)).server()) {
        assertEquals(Optional.of(cause), server.status().failure());
      }
      return cause;
    }

    private Wiring withFreeAddresses() {
      Wiring tcp = wiring.wiring();
      return new Wiring(
          tcp.loop(),
          tcp.clientChannel(),
          tcp.serverChannel(),
          name ->
              tcp.address()
                  .apply(freeAddresses.computeIfAbsent(name, _ -> LoopbackPorts.freeAddress())),
          tcp.allocator());
    }

    void put(String key, String value) throws InterruptedException, ExecutionException {
      var command = ByteString.copyFromUtf8("put " + key + " " + value);
      var _ = done(each -> each.server().propose(new SessionCommand.Alone(command).encode()));
    }

    void assertHolds(String key, Optional<String> value)
        throws InterruptedException, ExecutionException {
      for (Running member : members.values()) {
        assertEquals(value, done(_ -> member.server().read(() -> member.store().get(key))), key);
      }
    }

    /**
     * Repeats a request until the member that receives it knows the leader of the last election.
     */
    private <T> T done(Function<Running, CompletableFuture<T>> request)
        throws InterruptedException, ExecutionException {
      if (leader == null) {
        leader = leaders.take();
      }
      while (true) {
        try {
          return request.apply(members.get(leader)).get();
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
      members.values().forEach(member -> member.server().close());
      wiring.close();
    }

    private final class Events implements RaftMetrics {
      private final MemberId member;

      private Events(MemberId member) {
        this.member = member;
      }

      @Override
      public void roleChanged(Effect.Role role, long term, Optional<MemberId> known) {
        if (role == Effect.Role.LEADER) {
          leaders.add(member);
        }
      }

      @Override
      public void failed(Throwable cause) {
        failures.add(cause);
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
