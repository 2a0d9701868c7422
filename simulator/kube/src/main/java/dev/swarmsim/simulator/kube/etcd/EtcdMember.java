package dev.swarmsim.simulator.kube.etcd;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.apiserver.EtcdClient;
import dev.swarmsim.kubernetes.etcd.DatabaseFile;
import dev.swarmsim.kubernetes.etcd.EtcdError;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kube.wire.StorePosition;
import dev.swarmsim.simulator.machine.Infrastructure;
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
import java.util.OptionalLong;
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
  static final String REMOVED = "the member has been permanently removed from the cluster";

  /** The size of the log that causes a snapshot, and that is kept for slow followers after one. */
  private static final long MAX_LOG_BYTES = 6 << 20;

  /** So much of each command is bounded by the number of entries between snapshots. */
  private static final int ORDINARY_COMMAND_BYTES = 512;

  /** A request; a read has no command. Those of operators have negative ids. */
  private record Waiting(long id, long deadlineNanos, Optional<ByteString> command) {}

  /** A read that waits until an index is applied. */
  private record Read(long id, long index) {}

  /** Before any other member's election timeout, and after the connections are open. */
  private static final long FIRST_ELECTION_NANOS = Times.SECOND / 2;

  private final EtcdGroups world;
  private final Infrastructure infrastructure;
  private final EtcdPod pod;
  private final DataDirectory data;
  private final EtcdGroup group;
  private final long timeoutNanos;
  private final SimProcess process;
  private final String name;
  private final MessagePort port;
  private final PeerChannel peers;
  private final MemberUpkeep upkeep;
  private final OperatorRequests operators;
  private final ClientChannel clients;
  private final RaftHost host;
  private final DatabaseFile file;
  private final Deque<Waiting> unsent = new ArrayDeque<>();

  /** The reads that wait for their index. They are asked again under a new leader. */
  private final SequencedMap<Long, Waiting> asked = new LinkedHashMap<>();

  private final List<Read> reads = new ArrayList<>();

  /** Receivers of the index, by the number of the read in Raft. */
  private final Map<Long, LongConsumer> confirming = new TreeMap<>();

  private RevisionStore store;
  private MemberTable table;
  private long snapshotIndex;
  private long appliedIndex;
  private long appliedTerm;
  private long bytesSinceSnapshot;
  private boolean failed;
  private boolean hasSeenLeader;

  /**
   * Starts the member from its disk.
   *
   * @throws DiskException if the log cannot be opened
   */
  EtcdMember(
      EtcdGroups world, EtcdPod pod, DataDirectory data, EtcdFlags flags, SimProcess process) {
    this.world = world;
    this.infrastructure = world.infrastructure();
    this.pod = pod;
    this.data = data;
    this.group = data.group();
    this.timeoutNanos = flags.requestTimeoutNanos();
    this.process = process;
    this.name = pod.machine();
    this.file = pod.file();
    EtcdState first = group.firstState();
    this.store = first.store();
    this.table = first.table();
    DataDirectory.Log log = data.open();
    RaftConfig config = flags.appliedTo(world.config());
    var id = new MemberId(data.self().number());
    var raft =
        world
            .members()
            .make(
                id,
                config,
                log.state(),
                infrastructure.randomNow("raft", name),
                process.nowNanos());
    RaftTrace.started(infrastructure.trace(), infrastructure.nowNanos(), name, log.state());
    var start = new RaftStart(infrastructure.nowNanos(), name, log.state());
    group
        .checks()
        .history()
        .includeElectionTimeout(2L * config.electionTicks() * config.tickNanos());
    group.checks().started(start);
    world.events().publish(listener -> listener.started(group.history().number(), start, id));
    this.port = new MessagePort(infrastructure, process, MessagePort.ETCD, this);
    this.peers = new PeerChannel(world, this, data, port);
    EtcdPeer self = data.self().published(flags.text(EtcdFlags.NAME), world.urls().clientUrl(name));
    this.clients = new ClientChannel(port, name, process, infrastructure.machine(name).disk());
    this.operators = new OperatorRequests(this, clients, file, process, world.links(), flags);
    this.upkeep = new MemberUpkeep(this, process, peers, world.urls(), self);
    this.host = new RaftHost(raft, log.file(), infrastructure.machine(name), process, this);
    host.input(new Input.Woken());
    // While etcd replays its log, it connects to them. One that has removed it in turn says so.
    peers.dial(data.formerPeers());
    upkeep.tendIfNeeded();
    if (log.isNew() && id.value() == 1) {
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

  public String machine() {
    return name;
  }

  /** Returns its id in etcd. */
  public long id() {
    return data.self().id();
  }

  public EtcdGroup group() {
    return group;
  }

  /** Returns the members as of its last applied entry. */
  public MemberTable table() {
    return table;
  }

  public boolean isLearner() {
    return table.member(id()).filter(EtcdPeer::learner).isPresent();
  }

  /** Returns whether it serves clients. etcd does that only after it has once reached a quorum. */
  public boolean isReady() {
    return hasSeenLeader && !failed && upkeep.isPublished();
  }

  boolean isPaused() {
    return process.paused();
  }

  boolean isBlank() {
    return raft().log().lastIndex() == 0;
  }

  /** Returns whether its peers have its address, as far as it knows. */
  public boolean isFindable() {
    Configuration known = raft().configuration();
    String address = name + ":" + MessagePort.ETCD;
    return known.members().size() == 1
        || known.member(raft().id()).map(self -> self.address().equals(address)).orElse(true);
  }

  /** Returns what {@code etcdctl snapshot save} receives from it. */
  public DatabaseCopy copy() {
    return DatabaseCopy.of(store, file.sizeBytes(), group.history());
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
  void stop() {
    failed = true;
    host.stop();
  }

  /** Stops because of a fatal error. */
  void exit(String error) {
    if (!failed) {
      stop();
      pod.exit(process, error);
    }
  }

  @Override
  public void received(String from, KubeMessage message) {
    if (failed) {
      return;
    }
    switch (message) {
      case KubeMessage.ToPeer fromPeer -> {
        if (peers.accepts(from, fromPeer)) {
          received(from, fromPeer.from(), fromPeer.body());
        }
      }
      case KubeMessage.ToStore request when isLearner() -> {
        // A learner rejects these, and the API server tries again until its requests time out.
      }
      case KubeMessage.Subscribe(var after, long watched) -> {
        clients.subscribe();
        clients.send(
            store
                .since(after.revision())
                .filter(_ -> after.history() == group.history().number())
                .<KubeMessage>map(KubeMessage.Changes::new)
                .orElseGet(() -> contents(watched)));
      }
      case KubeMessage.Commit(long id, var puts, long compactTo) ->
          commit(id, new StoreTransaction(name + " " + id, puts, compactTo));
      case KubeMessage.CatchUp(long id) ->
          submit(new Waiting(id, process.routineNanos() + timeoutNanos, Optional.empty()));
      default -> throw new IllegalStateException("etcd received " + message);
    }
  }

  private void received(String from, long sender, KubeMessage.Peer message) {
    switch (message) {
      case KubeMessage.Raft(var envelope) ->
          host.input(new Input.Received(envelope.from(), envelope.message()));
      case KubeMessage.Forwarded(var command) ->
          host.input(new Input.Propose(port.nextId(), command));
      case KubeMessage.ReadIndex(long id) ->
          confirm(index -> peers.send(from, sender, new KubeMessage.ReadIndexReply(id, index)));
      case KubeMessage.ReadIndexReply(long id, long index) -> indexKnown(id, index);
      case KubeMessage.Dial() -> {
        // Only a removed member gets a response.
      }
      case KubeMessage.Gone() -> throw new IllegalStateException("PeerChannel handles this");
    }
  }

  public OperatorRequests operators() {
    return operators;
  }

  /** Returns a number that none of its requests has had. */
  long nextId() {
    return port.nextId();
  }

  void input(Input input) {
    host.input(input);
  }

  /** Proposes a command, or without one begins a read. It waits for a leader at most that long. */
  void submit(long id, long nanos, Optional<ByteString> command) {
    submit(new Waiting(id, process.routineNanos() + nanos, command));
  }

  // ---- Membership

  boolean hasFailed() {
    return failed;
  }

  boolean leadsInAppliedTerm() {
    return raft().role() == Effect.Role.LEADER && appliedTerm == raft().term();
  }

  private void apply(long index, MemberChange change) {
    Optional<EtcdError> rejection = table.rejection(change);
    if (rejection.isEmpty()) {
      table = table.after(change);
      group.history().check(check -> check.membersChanged(name, index, table));
      if (group.applied(index, table) && change.kind() != MemberChange.Kind.PUBLISH) {
        infrastructure.log(upkeep.describe(change));
        world.added().applied(change, infrastructure.nowNanos());
      }
      upkeep.tableChanged();
    }
    file.write(index, store);
    requestOf(change.request()).ifPresent(id -> operators.finish(id, rejection));
  }

  // ---- The store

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
      submit(new Waiting(id, process.routineNanos() + timeoutNanos, Optional.of(command)));
    }
  }

  /**
   * Proposes an entry that no API server waits for. A compaction goes up to the newest revision.
   */
  public void propose(StoreTransaction.Purpose purpose) {
    long compactTo = purpose == StoreTransaction.Purpose.COMPACT ? store.revision() : 0;
    process
        .gate()
        .execute(() -> {
          if (!failed) {
            commit(0, new StoreTransaction("", List.of(), compactTo, purpose));
          }
        });
  }

  private KubeMessage contents(long watched) {
    return new KubeMessage.Contents(
        new StorePosition(group.history().number(), store.revision()),
        store.entries(),
        watched > store.revision() ? Optional.of(List.of()) : store.since(watched));
  }

  @Override
  public void lost(String peer) {
    clients.lost(peer);
    raft().configuration().members().stream()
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
    } else if (request.command().isPresent() && leader.get().equals(raft().id())) {
      host.input(new Input.Propose(port.nextId(), request.command().get()));
    } else if (request.command().isPresent()) {
      peers.send(leader.get(), new KubeMessage.Forwarded(request.command().get()));
    } else {
      asked.put(request.id(), request);
      if (leader.get().equals(raft().id())) {
        confirm(index -> indexKnown(request.id(), index));
      } else {
        peers.send(leader.get(), new KubeMessage.ReadIndex(request.id()));
      }
    }
  }

  private void leaderChanged() {
    hasSeenLeader |= raft().leader().isPresent();
    world.roleChanged();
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
    for (Read read : reads) {
      if (read.index() <= appliedIndex) {
        reply(read.id(), EtcdClient.Ending.DONE);
      }
    }
    reads.removeIf(read -> read.index() <= appliedIndex);
  }

  private void reply(long id, EtcdClient.Ending ending) {
    if (ending == EtcdClient.Ending.NO_SPACE) {
      world.countWriteWithoutSpace();
    }
    if (id < 0) {
      operators.finish(id, Optional.empty());
    } else {
      clients.send(new KubeMessage.StoreReply(id, ending, store.revision()));
    }
  }

  @Override
  public void send(MemberId to, Message message) {
    peers.send(to, new KubeMessage.Raft(new RaftEnvelope(raft().id(), to, message)));
  }

  @Override
  public void stepped(Input input, List<Effect> effects) {
    RaftTrace.stepped(infrastructure.trace(), infrastructure.nowNanos(), name, raft(), input);
    var step = new RaftStep(infrastructure.nowNanos(), name, raft(), input, effects);
    group.stepped(step);
    world.events().publish(listener -> listener.stepped(group.history().number(), step));
    if (input instanceof Input.SnapshotTaken taken) {
      raft().evict(MAX_LOG_BYTES, taken.appliedIndex());
    }
  }

  @Override
  public boolean leaderSendsFirst() {
    return true;
  }

  @Override
  public void synced(long number) {
    group.checks().synced(name, number);
  }

  @Override
  public void perform(Effect effect) {
    switch (effect) {
      case Effect.Apply(var entries) -> {
        entries.forEach(this::apply);
        data.applied(appliedIndex, store.revision());
        if (group.hasChanged() && raft().role() == Effect.Role.LEADER) {
          group.history().check(check -> check.leads(name, raft(), table));
        }
        finishReads();
        if (appliedIndex - snapshotIndex >= world.snapshotEvery(store.size())
            || bytesSinceSnapshot >= MAX_LOG_BYTES + (long) ORDINARY_COMMAND_BYTES * store.size()) {
          bytesSinceSnapshot = 0;
          snapshotIndex = appliedIndex;
          host.input(new Input.SnapshotTaken(appliedIndex, new EtcdState(store, table).encode()));
        }
      }
      case Effect.Restore(var snapshot) -> {
        EtcdState state = EtcdState.decode(snapshot.data());
        store = state.store();
        group
            .history()
            .check(check -> check.membersLoaded(name, snapshot.last().index(), state.table()));
        if (!table.equals(state.table())) {
          table = state.table();
          upkeep.tableChanged();
        }
        snapshotIndex = snapshot.last().index();
        appliedIndex = snapshotIndex;
        pod.reportChange();
        file.write(appliedIndex, store);
        if (clients.isSubscribed()) {
          clients.send(contents(0));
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
      case Effect.MembershipChanged changed -> upkeep.tendIfNeeded();
      case Effect.TransferEnded ended -> {
        // The operator's client looks at who leads.
      }
      case Effect.Persist persist -> throw new IllegalStateException("RaftHost handles writes");
      case Effect.Send send -> throw new IllegalStateException("RaftHost handles messages");
    }
  }

  private void apply(Entry entry) {
    appliedIndex = entry.index();
    boolean beginsTerm = entry.term() != appliedTerm;
    appliedTerm = entry.term();
    if (raft().role() == Effect.Role.LEADER) {
      world.committed(group);
      if (beginsTerm) {
        upkeep.tendIfNeeded();
      }
    }
    if (!(entry.payload() instanceof Entry.Command(var command))) {
      return;
    } else if (MemberChange.beginsWith(command.byteAt(0))) {
      apply(entry.index(), MemberChange.decode(command.toByteArray()));
    } else {
      bytesSinceSnapshot += Math.max(0, command.size() - ORDINARY_COMMAND_BYTES);
      StoreTransaction transaction = group.decode(command, store);
      long before = store.revision();
      EtcdClient.Ending ending = apply(entry.index(), transaction);
      List<StoreChange> changes = store.since(before).orElseThrow();
      changes.forEach(change -> world.events().applied(group.history(), name, change));
      if (!changes.isEmpty()) {
        clients.send(new KubeMessage.Changes(changes));
      }
      requestOf(transaction.id()).ifPresent(id -> reply(id, ending));
    }
  }

  /** Returns the id of the request in an entry, if this machine has proposed it. */
  private OptionalLong requestOf(String request) {
    return request.startsWith(name + " ")
        ? OptionalLong.of(Long.parseLong(request.substring(name.length() + 1)))
        : OptionalLong.empty();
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
    if (wasAlarmed != store.isAlarmed()) {
      pod.alarmChanged(store.isAlarmed(), isNew && raft().role() == Effect.Role.LEADER);
    }
    if (forbidden || overflows || transaction.purpose() == StoreTransaction.Purpose.RAISE_ALARM) {
      return EtcdClient.Ending.NO_SPACE;
    }
    return applied ? EtcdClient.Ending.DONE : EtcdClient.Ending.CONFLICT;
  }

  @Override
  public void diskFailed(DiskException failure) {
    failed = true;
    infrastructure.log("etcd on %s stops: %s".formatted(name, failure.getMessage()));
    pod.diskFailed(process, failure.getMessage());
  }
}
