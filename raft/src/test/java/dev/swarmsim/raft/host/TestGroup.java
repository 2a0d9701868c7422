package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.transport.TcpWiring;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Members over TCP that a test starts, stops and waits for. By default, only member 1 leads. */
final class TestGroup implements AutoCloseable {
  static final String CLUSTER = "test";
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(RealTime.TIMEOUT_SECONDS);

  private final TcpWiring wiring = new TcpWiring();
  private final SortedMap<MemberId, RaftServerOptions> settings = new TreeMap<>();
  private final SortedMap<MemberId, RaftServer> running = new TreeMap<>();
  private final SortedMap<MemberId, ListMachine> machines = new TreeMap<>();
  private Function<MemberId, RaftConfig> config = RealTime::fixedLeader;

  /** Sets the parameters of the members that are founded or join later. */
  void configure(RaftConfig all) {
    config = _ -> all;
  }

  Configuration found(int size, LongFunction<Storage> storage) throws IOException {
    return found(size, storage, RaftServerOptions.DEFAULT_SNAPSHOT_EVERY_ENTRIES);
  }

  Configuration found(int size, LongFunction<Storage> storage, int snapshotEvery)
      throws IOException {
    List<Member> members = new ArrayList<>();
    for (int id = 1; id <= size; id++) {
      members.add(member(id));
    }
    Configuration founders = Configuration.of(members);
    for (Member member : members) {
      start(
          RaftServerOptions.founder(
                  member.id(), CLUSTER, founders, storage.apply(member.id().value()))
              .snapshotEveryEntries(snapshotEvery)
              .raft(config.apply(member.id()).but().entriesForSlowFollowers(0).build())
              .links(RealTime.LINKS)
              .build());
    }
    return founders;
  }

  /** Starts a member that waits to be added. */
  Member join(int id, Storage storage) throws IOException {
    Member joining = member(id);
    start(
        RaftServerOptions.joiner(joining, CLUSTER, storage)
            .raft(config.apply(joining.id()))
            .links(RealTime.LINKS)
            .build());
    return joining;
  }

  private void start(RaftServerOptions requested) {
    var machine = new ListMachine();
    settings.put(requested.id(), requested);
    machines.put(requested.id(), machine);
    running.put(requested.id(), RaftServer.start(requested, machine, wiring.wiring()));
  }

  private static Member member(int id) {
    return new Member(new MemberId(id), LoopbackPorts.freeAddress(), "");
  }

  void stop(MemberId id) {
    running.remove(id).close();
  }

  void stopAll() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }

  /** Starts every member again, from what it stored. */
  void startAgain() {
    List.copyOf(settings.values()).forEach(this::start);
  }

  /** Starts one member again, from what it stored. */
  RaftServer startAgain(MemberId id) {
    start(settings.get(id));
    return running.get(id);
  }

  /** Starts one member again with its usual options, but on other storage. */
  RaftServer startOn(MemberId id, Storage storage) {
    RaftServerOptions usual = settings.get(id);
    var self = new Member(id, usual.address(), "");
    var options =
        usual.founders().voters().isEmpty()
            ? RaftServerOptions.joiner(self, CLUSTER, storage)
            : RaftServerOptions.founder(id, CLUSTER, usual.founders(), storage);
    start(options.raft(usual.raft()).links(usual.links()).build());
    return running.get(id);
  }

  List<RaftServer> members() {
    return List.copyOf(running.values());
  }

  RaftServer anyBut(RaftServer other) {
    return running.values().stream().filter(one -> !one.equals(other)).findFirst().orElseThrow();
  }

  ListMachine machine(long id) {
    return machines.get(new MemberId(id));
  }

  ListMachine machine(RaftServer member) {
    return machines.get(member.status().id());
  }

  Optional<RaftServer> leader() {
    return running.values().stream()
        .filter(one -> one.status().leads())
        .max(java.util.Comparator.comparingLong(one -> one.status().term()));
  }

  RaftServer awaitLeader() throws InterruptedException {
    while (true) {
      await("a member leads", () -> leader().isPresent());
      // It may have stepped down since.
      Optional<RaftServer> leader = leader();
      if (leader.isPresent()) {
        return leader.get();
      }
    }
  }

  /** Proposes until a member accepts. Only for groups in which no leader steps down. */
  String propose(String command) throws InterruptedException, ExecutionException {
    while (true) {
      try {
        return awaitLeader().propose(ByteString.copyFromUtf8(command)).get().toStringUtf8();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RaftException.NotLeader)) {
          throw e;
        }
      }
    }
  }

  /** Proposes until a leader acknowledges the command, also after an unknown outcome. */
  void proposeAtLeastOnce(String command) throws InterruptedException, ExecutionException {
    while (true) {
      try {
        propose(command);
        return;
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RaftException.OutcomeUnknown)) {
          throw e;
        }
      }
    }
  }

  /**
   * Has the leader change the membership, and retries while it reports that the change is too
   * early.
   *
   * @param requested the change to request from that leader
   */
  void change(Function<RaftServer, MembershipChange> requested) throws Exception {
    while (true) {
      RaftServer leader = awaitLeader();
      try {
        leader.change(requested.apply(leader)).get(TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
        return;
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RaftException.Refused rejected
            && rejected.reason() == Effect.Refusal.CHANGE_PENDING)) {
          throw e;
        }
        TimeUnit.MILLISECONDS.sleep(2);
      }
    }
  }

  void awaitApplied(List<String> commands) throws InterruptedException {
    for (MemberId id : running.keySet()) {
      await(
          "member " + id + " applied " + commands,
          () -> machines.get(id).commands().equals(commands));
    }
  }

  void await(String what, BooleanSupplier condition) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("not in time: " + what);
      }
      TimeUnit.MILLISECONDS.sleep(2);
    }
  }

  @Override
  public void close() {
    stopAll();
    wiring.close();
  }
}
