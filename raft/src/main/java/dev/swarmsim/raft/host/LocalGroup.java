package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.TcpWiring;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A whole group in one process, connected by TCP on the loopback interface. For tests and
 * benchmarks.
 *
 * <pre>{@code
 * try (var group = LocalGroup.start(3, Optional.empty(), CountingMachine::new)) {
 *   RaftServer leader = group.awaitLeader(10, TimeUnit.SECONDS);
 *   ByteString result = leader.propose(ByteString.copyFromUtf8("hello")).get();
 * }
 * }</pre>
 */
public final class LocalGroup implements AutoCloseable {
  private static final String CLUSTER = "local";
  private static final int ATTEMPTS = 3;

  /** Without a growing back-off, for which a sole founder would wait. */
  private static final LinkConfig LINKS =
      new LinkConfig(
          LinkConfig.DEFAULT.connectNanos(),
          LinkConfig.DEFAULT.answerNanos(),
          LinkConfig.DEFAULT.backOffMinNanos(),
          LinkConfig.DEFAULT.backOffMinNanos(),
          LinkConfig.DEFAULT.queueLimit());

  private final TcpWiring wiring;
  private final List<RaftServer> members;

  private LocalGroup(TcpWiring wiring, List<RaftServer> members) {
    this.wiring = wiring;
    this.members = members;
  }

  /**
   * Starts a group with {@link RaftConfig#local()}. All members share one event loop; with a
   * directory, each also has a storage thread.
   *
   * @param size number of members, at least 1
   * @param directory parent of the members' directories for synced logs; empty for in-memory
   *     storage
   * @param machines creates each member's state machine
   */
  public static LocalGroup start(
      int size, Optional<Path> directory, Supplier<? extends StateMachine> machines) {
    return start(size, directory, machines, RaftConfig.local());
  }

  /** Starts a group with the given protocol parameters. */
  public static LocalGroup start(
      int size,
      Optional<Path> directory,
      Supplier<? extends StateMachine> machines,
      RaftConfig config) {
    for (int attempt = 1; ; attempt++) {
      try {
        return start(founders(size), directory, machines, config);
      } catch (CannotListenException taken) {
        // Another process may have taken a port after it was found free.
        if (attempt == ATTEMPTS) {
          throw taken;
        }
      }
    }
  }

  private static LocalGroup start(
      Configuration founders,
      Optional<Path> directory,
      Supplier<? extends StateMachine> machines,
      RaftConfig config) {
    var wiring = new TcpWiring();
    List<RaftServer> members = new ArrayList<>();
    try {
      for (Member member : founders.voters()) {
        Storage storage =
            directory
                .<Storage>map(parent -> new Storage.Files(parent.resolve("member-" + member.id())))
                .orElseGet(Storage.Memory::new);
        var options =
            RaftServerOptions.founder(member.id(), CLUSTER, founders, storage)
                .raft(config)
                .links(LINKS)
                .build();
        members.add(RaftServer.start(options, machines.get(), wiring.wiring()));
      }
    } catch (RuntimeException | Error e) {
      members.forEach(RaftServer::close);
      wiring.close();
      throw e;
    }
    return new LocalGroup(wiring, List.copyOf(members));
  }

  /** Returns the members, sorted by id. */
  public List<RaftServer> members() {
    return members;
  }

  /** Returns the member that reports itself as leader with the highest term. */
  public Optional<RaftServer> leader() {
    RaftServer latest = null;
    for (RaftServer member : members) {
      boolean leads = member.status().leads();
      if (leads && (latest == null || latest.status().term() < member.status().term())) {
        latest = member;
      }
    }
    return Optional.ofNullable(latest);
  }

  /**
   * Waits for a leader.
   *
   * @throws TimeoutException if none is elected in time
   */
  public RaftServer awaitLeader(long timeout, TimeUnit unit)
      throws InterruptedException, TimeoutException {
    long end = System.nanoTime() + unit.toNanos(timeout);
    Optional<RaftServer> leader = leader();
    while (leader.isEmpty()) {
      if (System.nanoTime() > end) {
        throw new TimeoutException("no leader after %d %s".formatted(timeout, unit));
      }
      TimeUnit.MILLISECONDS.sleep(1);
      leader = leader();
    }
    return leader.get();
  }

  /**
   * Proposes a command on the current leader.
   *
   * @return the state machine's result; fails with {@link RaftException.NotLeader} if there is no
   *     leader
   */
  public CompletableFuture<ByteString> propose(ByteString command) {
    return leader().orElse(members.getFirst()).propose(command);
  }

  /** Stops all members and keeps their directories. */
  @Override
  public void close() {
    members.forEach(RaftServer::close);
    wiring.close();
  }

  /** Creates members on free loopback ports. */
  private static Configuration founders(int size) {
    if (size < 1) {
      throw new IllegalArgumentException("a group needs at least 1 member, not " + size);
    }
    List<Member> members = new ArrayList<>();
    for (int id = 1; id <= size; id++) {
      members.add(new Member(new MemberId(id), LoopbackPorts.freeAddress(), "member-" + id));
    }
    return Configuration.of(members);
  }
}
