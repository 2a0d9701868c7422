package dev.swarmsim.simulator.kube.plane;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.kubernetes.apiserver.EtcdClient;
import dev.swarmsim.kubernetes.etcd.DatabaseFile;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.etcd.StoreCodec;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.WriteAheadLog;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.machine.raft.RaftHost;
import dev.swarmsim.simulator.machine.raft.RaftTrace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * One etcd member: a Raft node with its log on the machine's disk, and the store that it applies.
 *
 * <p>A follower forwards proposals to the leader, and asks it for the commit index of a read.
 * Requests wait while there is no leader. A proposal that is lost with a leader is not repeated, so
 * its client times out, as with etcd.
 *
 * <p>A member checks its own quota when it receives a write, and when it applies one. If there is
 * no room, it proposes the alarm NOSPACE, which then holds for all members.
 */
public final class EtcdMember implements RaftHost.Application, MessagePort.Receiver {
  public static final String LOG_DIRECTORY = "etcd";

  /** How long a request may take: 5 s and two election timeouts. */
  public static final long TIMEOUT_NANOS = 7 * Times.SECOND;

  /** The size of the log that causes a snapshot, and that is kept for slow followers after one. */
  private static final long MAX_LOG_BYTES = 6 << 20;

  /** So much of each command is bounded by the number of entries between snapshots. */
  private static final int ORDINARY_COMMAND_BYTES = 512;

  /** A request of the API server; a read has no command. */
  private record Waiting(long id, long deadlineNanos, Optional<ByteString> command) {}

  /** A read that waits until an index is applied. */
  private record Read(long id, long index) {}

  /** Before any other member's election timeout, and after the connections are open. */
  private static final long FIRST_ELECTION_NANOS = Times.SECOND / 2;

  private final Infrastructure infrastructure;
  private final EtcdGroup group;
  private final SimProcess process;
  private final Member self;
  private final Runnable onFailure;
  private final MessagePort port;
  private final String server;
  private final RaftHost host;
  private final DatabaseFile file;
  private final Deque<Waiting> unsent = new ArrayDeque<>();

  /** The reads that wait for their index. They are asked again under a new leader. */
  private final SequencedMap<Long, Waiting> asked = new LinkedHashMap<>();

  private final List<Read> reads = new ArrayList<>();

  /** Receivers of the index, by the number of the read in Raft. */
  private final Map<Long, LongConsumer> confirming = new TreeMap<>();

  private RevisionStore store;
  private long snapshotIndex;
  private long appliedIndex;
  private long bytesSinceSnapshot;
  private boolean subscribed;
  private boolean failed;

  /**
   * Starts the member from its disk.
   *
   * @param onFailure called when a disk error has stopped it
   * @throws DiskException if the log cannot be opened
   */
  public EtcdMember(
      Infrastructure infrastructure,
      EtcdGroup group,
      String name,
      SimProcess process,
      Runnable onFailure) {
    this.infrastructure = infrastructure;
    this.group = group;
    this.process = process;
    this.onFailure = onFailure;
    this.self =
        group.configuration().members().stream()
            .filter(member -> member.name().equals(name))
            .findFirst()
            .orElseThrow();
    this.file = group.file(name);
    this.store = group.firstStore();
    this.server = name + ":" + MessagePort.API_SERVER;
    SimMachine machine = infrastructure.machine(name);
    WriteAheadLog.Opened opened =
        WriteAheadLog.open(machine.disk(), LOG_DIRECTORY, WriteAheadLog.Options.DEFAULT);
    DurableState state = opened.state();
    boolean founds = state.equals(DurableState.EMPTY);
    if (founds) {
      state = DurableState.founding(group.configuration());
      opened
          .log()
          .write(
              new Effect.Persist(
                  1, Optional.of(state.hardState()), Optional.empty(), state.entries(), true));
      opened.log().sync();
    }
    var raft =
        group
            .members()
            .make(
                self.id(),
                group.config(),
                state,
                infrastructure.randomNow("raft", name),
                process.nowNanos());
    RaftTrace.started(infrastructure.trace(), infrastructure.nowNanos(), name, state);
    var start = new RaftStart(infrastructure.nowNanos(), name, state);
    group.checks().started(start);
    group.events().publish(listener -> listener.started(start, self.id()));
    this.port = new MessagePort(infrastructure, process, MessagePort.ETCD, this);
    this.host = new RaftHost(raft, opened.log(), machine, process, this);
    host.input(new Input.Woken());
    if (founds && self.equals(group.configuration().members().getFirst())) {
      // kubeadm starts etcd on the first control plane, which therefore leads a new cluster.
      process.after(
          FIRST_ELECTION_NANOS,
          () -> {
            if (!failed && raft.leader().isEmpty()) {
              expireTimer();
            }
          });
    }
  }

  public RaftNode raft() {
    return host.raft();
  }

  /** Returns how far the member's clock is behind the machine's; negative if it is ahead. */
  public long droppedNanos() {
    return process.nowNanos() - host.nowNanos();
  }

  public long appliedIndex() {
    return appliedIndex;
  }

  public RevisionStore store() {
    return store;
  }

  /** Lets the election timeout expire now. */
  public void expireTimer() {
    host.expireTimer();
  }

  /** Stops without replying to anything. */
  public void stop() {
    host.stop();
  }

  @Override
  public void received(String from, KubeMessage message) {
    if (failed) {
      return;
    }
    switch (message) {
      case KubeMessage.Raft(var envelope) ->
          host.input(new Input.Received(envelope.from(), envelope.message()));
      case KubeMessage.Forwarded(var command) ->
          host.input(new Input.Propose(port.nextId(), command));
      case KubeMessage.ReadIndex(long id) ->
          confirm(index -> port.send(from, new KubeMessage.ReadIndexReply(id, index)));
      case KubeMessage.ReadIndexReply(long id, long index) -> indexKnown(id, index);
      case KubeMessage.Subscribe(long after) -> {
        subscribed = true;
        port.send(
            server,
            store
                .since(after)
                .filter(changes -> after > 0)
                .<KubeMessage>map(KubeMessage.Changes::new)
                .orElseGet(this::contents));
      }
      case KubeMessage.Commit(long id, var puts, long compactTo) ->
          commit(id, new StoreTransaction(self.name() + " " + id, puts, compactTo));
      case KubeMessage.CatchUp(long id) ->
          submit(new Waiting(id, process.routineNanos() + TIMEOUT_NANOS, Optional.empty()));
      default -> throw new IllegalStateException("etcd received " + message);
    }
  }

  private void commit(long id, StoreTransaction transaction) {
    ByteString command =
        group.encode(
            file.hasRoomFor(transaction)
                ? transaction
                : new StoreTransaction(
                    transaction.id(), List.of(), 0, StoreTransaction.Purpose.RAISE_ALARM),
            store);
    if (command.size() > EtcdClient.MAX_REQUEST_BYTES) {
      reply(id, EtcdClient.Ending.TOO_LARGE);
    } else {
      submit(new Waiting(id, process.routineNanos() + TIMEOUT_NANOS, Optional.of(command)));
    }
  }

  /**
   * Proposes an entry that no API server waits for. A compaction goes up to the newest revision.
   */
  public void propose(StoreTransaction.Purpose purpose) {
    long compactTo = purpose == StoreTransaction.Purpose.COMPACT ? store.revision() : 0;
    process
        .gate()
        .execute(
            () -> {
              if (!failed) {
                commit(0, new StoreTransaction("", List.of(), compactTo, purpose));
              }
            });
  }

  private KubeMessage contents() {
    return new KubeMessage.Contents(store.revision(), store.entries());
  }

  @Override
  public void lost(String peer) {
    subscribed &= !peer.equals(server);
    group.configuration().members().stream()
        .filter(member -> member.address().equals(peer))
        .forEach(member -> host.input(new Input.Unreachable(member.id())));
  }

  private void submit(Waiting request) {
    while (!unsent.isEmpty() && unsent.element().deadlineNanos() < process.routineNanos()) {
      unsent.remove();
    }
    while (!asked.isEmpty()
        && asked.firstEntry().getValue().deadlineNanos() < process.routineNanos()) {
      asked.pollFirstEntry();
    }
    Optional<MemberId> leader = raft().leader();
    if (leader.isEmpty()) {
      unsent.add(request);
    } else if (request.command().isPresent() && leader.get().equals(self.id())) {
      host.input(new Input.Propose(port.nextId(), request.command().get()));
    } else if (request.command().isPresent()) {
      port.send(address(leader.get()), new KubeMessage.Forwarded(request.command().get()));
    } else {
      asked.put(request.id(), request);
      if (leader.get().equals(self.id())) {
        confirm(index -> indexKnown(request.id(), index));
      } else {
        port.send(address(leader.get()), new KubeMessage.ReadIndex(request.id()));
      }
    }
  }

  private void leaderChanged() {
    var again = new ArrayList<>(asked.values());
    again.addAll(unsent);
    asked.clear();
    unsent.clear();
    again.stream()
        .filter(request -> request.deadlineNanos() > process.routineNanos())
        .forEach(this::submit);
  }

  private void confirm(LongConsumer receiver) {
    long number = port.nextId();
    confirming.put(number, receiver);
    host.input(new Input.Read(number));
  }

  private void indexKnown(long id, long index) {
    if (asked.remove(id) != null) {
      reads.add(new Read(id, index));
      finishReads();
    }
  }

  private void finishReads() {
    reads.stream()
        .filter(read -> read.index() <= appliedIndex)
        .forEach(read -> reply(read.id(), EtcdClient.Ending.DONE));
    reads.removeIf(read -> read.index() <= appliedIndex);
  }

  /**
   * A server that may have missed changes gets no reply, which would tell it that it is current.
   */
  private void reply(long id, EtcdClient.Ending ending) {
    if (ending == EtcdClient.Ending.NO_SPACE) {
      group.countWriteWithoutSpace();
    }
    if (subscribed) {
      port.send(server, new KubeMessage.StoreReply(id, ending, store.revision()));
    }
  }

  private String address(MemberId member) {
    return group.configuration().member(member).orElseThrow().address();
  }

  @Override
  public void send(MemberId to, Message message) {
    port.send(address(to), new KubeMessage.Raft(new RaftEnvelope(self.id(), to, message)));
  }

  @Override
  public void stepped(Input input, List<Effect> effects) {
    RaftTrace.stepped(
        infrastructure.trace(), infrastructure.nowNanos(), self.name(), raft(), input);
    var step = new RaftStep(infrastructure.nowNanos(), self.name(), raft(), input, effects);
    group.checks().stepped(step);
    group.events().publish(listener -> listener.stepped(step));
    if (input instanceof Input.SnapshotTaken taken) {
      raft().evict(MAX_LOG_BYTES, taken.appliedIndex());
    }
  }

  @Override
  public void synced(long number) {
    group.checks().synced(self.name(), number);
  }

  @Override
  public void perform(Effect effect) {
    switch (effect) {
      case Effect.Apply(var entries) -> {
        entries.forEach(this::apply);
        finishReads();
        if (appliedIndex - snapshotIndex >= group.snapshotEvery(store.size())
            || bytesSinceSnapshot >= MAX_LOG_BYTES + (long) ORDINARY_COMMAND_BYTES * store.size()) {
          bytesSinceSnapshot = 0;
          snapshotIndex = appliedIndex;
          host.input(
              new Input.SnapshotTaken(
                  appliedIndex, UnsafeByteOperations.unsafeWrap(StoreCodec.encode(store))));
        }
      }
      case Effect.Restore(var snapshot) -> {
        store = StoreCodec.store(snapshot.data().toByteArray());
        snapshotIndex = snapshot.last().index();
        appliedIndex = snapshotIndex;
        file.write(appliedIndex, store);
        if (subscribed) {
          port.send(server, contents());
        }
        finishReads();
      }
      case Effect.ReadReady(long number, long index) ->
          Optional.ofNullable(confirming.remove(number))
              .ifPresent(receiver -> receiver.accept(index));
      case Effect.Refused refused -> confirming.remove(refused.request());
      case Effect.RoleChanged changed -> process.gate().execute(this::leaderChanged);
      case Effect.Accepted accepted -> {
        // The result is known when the entry is applied.
      }
      case Effect.MembershipChanged changed -> {
        // The only configuration is the first.
      }
      case Effect.TransferEnded ended ->
          throw new IllegalStateException("no transfer was requested");
      case Effect.Persist persist -> throw new IllegalStateException("RaftHost handles writes");
      case Effect.Send send -> throw new IllegalStateException("RaftHost handles messages");
    }
  }

  private void apply(Entry entry) {
    appliedIndex = entry.index();
    if (entry.payload() instanceof Entry.Command(var command)) {
      bytesSinceSnapshot += Math.max(0, command.size() - ORDINARY_COMMAND_BYTES);
      StoreTransaction transaction = group.decode(command, store);
      long before = store.revision();
      EtcdClient.Ending ending = apply(entry.index(), transaction);
      List<StoreChange> changes = store.since(before).orElseThrow();
      changes.forEach(change -> group.events().applied(self.name(), change));
      if (subscribed && !changes.isEmpty()) {
        port.send(server, new KubeMessage.Changes(changes));
      }
      if (transaction.id().startsWith(self.name() + " ")) {
        reply(Long.parseLong(transaction.id().substring(self.name().length() + 1)), ending);
      }
    }
  }

  private EtcdClient.Ending apply(long index, StoreTransaction transaction) {
    boolean wasAlarmed = store.isAlarmed();
    boolean forbidden = store.forbids(transaction);
    boolean isNew = !file.contains(index);
    boolean overflows = isNew && !forbidden && !file.hasRoomFor(transaction);
    boolean applied = store.apply(transaction);
    file.write(index, store);
    if (overflows) {
      propose(StoreTransaction.Purpose.RAISE_ALARM);
    }
    if (isNew && wasAlarmed != store.isAlarmed() && raft().role() == Effect.Role.LEADER) {
      infrastructure.log(
          wasAlarmed ? "etcd's alarm NOSPACE is disarmed" : "etcd raises the alarm NOSPACE");
    }
    if (forbidden || overflows || transaction.purpose() == StoreTransaction.Purpose.RAISE_ALARM) {
      return EtcdClient.Ending.NO_SPACE;
    }
    return applied ? EtcdClient.Ending.DONE : EtcdClient.Ending.CONFLICT;
  }

  @Override
  public void diskFailed(DiskException failure) {
    failed = true;
    infrastructure.log("etcd on %s stops: %s".formatted(self.name(), failure.getMessage()));
    onFailure.run();
  }
}
