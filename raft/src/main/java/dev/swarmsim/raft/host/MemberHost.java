package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.admission.Roster;
import dev.swarmsim.raft.storage.SnapshotStore;
import dev.swarmsim.raft.transport.LoopAlarm;
import dev.swarmsim.raft.transport.NettyTransport;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.Wiring;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs a {@link RaftNode} on its event loop: passes requests, messages and timeouts to it, and
 * performs its effects.
 *
 * <p>The core's snapshots have no data here. That is in files, which {@link LogCompactor} writes,
 * {@link SnapshotSender} and {@link SnapshotReceiver} transfer, and {@link StateMachineDriver}
 * restores.
 *
 * <p>Only {@link #listen}, {@link #status}, {@link #reject} and {@link #stop} may be called from
 * other threads.
 */
final class MemberHost
    implements EffectPump.Handler, AdmissionGate.Host, Transport.Listener<PeerMessage> {
  /** How often in an election timeout the member looks at its followers and its disk. */
  private static final int CHECKS_PER_TIMEOUT = 3;

  private static final long NOT_WRITING = Long.MIN_VALUE;

  private final RaftServerOptions options;
  private final EventLoop loop;
  private final LogStore store;
  private final HostRuntime runtime;
  private final MemberEvents events;
  private final EffectPump pump;
  private final Background logThread;
  private final Background snapshotThread;
  private final Background transferThread;
  private final Background readThread;
  private final LogLimits limits;
  private final LogicUpgrade upgrade;
  private final EvictedEntrySender evictedSender;
  private final FollowerLinks links;
  private final LogCompactor compactor;
  private final SnapshotSender sender;
  private final SnapshotReceiver receiver;
  private final StateMachineDriver application;
  private final PendingClientRequests requests;
  private final AdmissionGate gate;

  /** The state of a member that starts with an empty directory. */
  private final Optional<DurableState> initialState;

  private final NettyTransport<PeerMessage> transport;

  /**
   * Addresses of the other members, from the group's configuration or, for a member that is not in
   * it yet, from its first message. Never iterated, because the order is undefined.
   */
  private final Map<MemberId, String> addresses = new HashMap<>();

  private final LoopAlarm alarm;

  /** Whether proposals pass through {@link #group}. Without a disk there is no sync to share. */
  private final boolean gathers;

  private final GroupCommit group = new GroupCommit();
  private final LoopAlarm groupAlarm;
  private final LoopAlarm backlogAlarm;
  private final LoopAlarm checkAlarm;

  /** When the oldest request that is not submitted yet left the mailbox. */
  private long arrivedNanos;

  private long writeStartNanos = NOT_WRITING;
  private boolean leading;
  private boolean stopped;

  /** Status that other threads can read. */
  private final StatusPublisher board;

  MemberHost(
      RaftServerOptions options,
      StateMachine machine,
      Wiring wiring,
      LogStore store,
      HostRuntime runtime) {
    this.runtime = runtime;
    this.options = options;
    this.loop = wiring.loop();
    this.store = store;
    this.events = new MemberEvents(options, loop.ticker());
    this.board = new StatusPublisher(options.id());
    this.alarm = new LoopAlarm(loop, this::onAlarm);
    this.gathers = options.raft().gatherBytes() > 0 && store.durable();
    this.groupAlarm = new LoopAlarm(loop, this::submitGroupIfDue);
    this.backlogAlarm = new LoopAlarm(loop, () -> whileRunning(this::resumeBacklog));
    this.checkAlarm = new LoopAlarm(loop, () -> whileRunning(this::check));
    this.logThread = background(HostRuntime.Task.LOG);
    this.snapshotThread = background(HostRuntime.Task.SNAPSHOT);
    this.transferThread = background(HostRuntime.Task.TRANSFER);
    // Not the thread of snapshot transfers, whose throttle would delay the reads.
    this.readThread = background(HostRuntime.Task.TRANSFER);
    DurableState found = store.takeFound();
    List<Entry> landmarks = store.landmarks();
    var raft =
        new RaftNode(options.id(), options.raft(), found, landmarks, runtime.random(), nowNanos());
    this.pump = new EffectPump(raft, this);
    this.requests = new PendingClientRequests(pump::input, this::leader);
    SnapshotStore snapshots = store.snapshots();
    long rate = options.snapshotBytesPerSecond();
    this.compactor =
        new LogCompactor(options, pump, store, snapshotThread, runtime.throttle(rate), events);
    this.receiver = new SnapshotReceiver(pump, snapshots, transferThread, this::transmit, events);
    HostedState state = machine.hosted();
    Runnable resumeLater = () -> backlogAlarm.setNoLaterThan(nowNanos());
    this.application =
        new StateMachineDriver(
            state,
            raft.log().lastIndex(),
            new ApplyBacklog(store, readThread, options.logCacheBytes() / 4, resumeLater),
            snapshots,
            snapshotThread,
            requests,
            compactor,
            events,
            resumeLater);
    this.limits = new LogLimits(options, raft, store.durable(), application, events);
    this.upgrade = new LogicUpgrade(options, state, raft, application, events);
    this.links =
        new FollowerLinks(
            raft,
            options.electionTimeoutNanos(),
            this::nowNanos,
            upgrade::canApply,
            this::transmit);
    this.sender =
        new SnapshotSender(
            options,
            raft,
            snapshots,
            transferThread,
            runtime.throttle(rate),
            links,
            events,
            compactor);
    this.evictedSender =
        new EvictedEntrySender(options, raft, store, readThread, links, this::nowNanos);
    this.transport =
        new NettyTransport<>(
            wiring,
            new NettyTransport.Settings(
                options.address(), options.cluster(), options.links(), options.maxFrameBytes()),
            new PeerCodec(),
            this,
            this::fail);
    this.gate =
        new AdmissionGate(
            raft,
            store.startRoster(raft, runtime.random()),
            options.founders(),
            foundingWaitNanos(),
            this,
            events);
    this.initialState = gate.isOpen() ? Optional.empty() : Optional.of(found);
    membershipChanged(raft.configuration());
    if (!landmarks.isEmpty()) {
      runtime.recoveredPartly(found, () -> store.whole(found));
    } else if (gate.isOpen()) {
      runtime.recovered(found);
    }
    // Here and not on the event loop, because a logger's first line takes long.
    events.started(raft);
  }

  /** Returns the time in which a member that has lost contact with this one connects again. */
  private long foundingWaitNanos() {
    // Without a disk, every start of a sole founder is a new group.
    return store.durable() || options.founders().voters().size() != 1
        ? options.links().backOffMaxNanos() + options.electionTimeoutNanos()
        : 0;
  }

  private Background background(HostRuntime.Task task) {
    return new Background(runtime.thread(task), this::onLoop, this::fail);
  }

  /** Opens the port, then starts the Raft node, or asks for its admission. */
  ChannelFuture listen() {
    return transport
        .listen()
        .addListener(listening -> {
          if (listening.isSuccess()) {
            onAlarm();
            whileRunning(this::check);
          }
        });
  }

  RaftStatus status() {
    return board.read();
  }

  // ---- Input

  /** Processes requests from the mailbox. */
  void process(List<Request> batch) {
    long nowNanos = nowNanos();
    if (group.isEmpty()) {
      arrivedNanos = nowNanos;
    }
    if (stopped || !gathers) {
      submit(batch);
    } else {
      group.add(nowNanos, batch);
      submitGroupIfDue();
    }
  }

  private void submitGroupIfDue() {
    if (group.deadlineNanos() <= nowNanos()) {
      submit(group.take());
    } else {
      groupAlarm.setNoLaterThan(group.deadlineNanos());
    }
  }

  private void submit(List<Request> batch) {
    if (!stopped && !gate.isOpen()) {
      batch.forEach(request -> request.fail(new RaftException.NotLeader(Optional.empty())));
    } else if (!stopped) {
      events.proposed(batch.size());
      stopOnError(() -> requests.take(leading ? admit(batch) : batch));
    }
    if (stopped) {
      // Also if processing this batch stopped the member; failing a request twice is harmless.
      reject(batch);
    }
  }

  private List<Request> admit(List<Request> batch) {
    return upgrade.admit(limits.admit(gate.admit(batch)));
  }

  /** Fails requests that arrive after the member has stopped. */
  void reject(List<Request> batch) {
    var stoppedException =
        new RaftException.Stopped(
            "member %s has stopped".formatted(options.id()), board.read().failure().orElse(null));
    batch.forEach(request -> request.fail(stoppedException));
  }

  @Override
  public void received(String from, PeerMessage received) {
    if (stopped || !received.envelope().to().equals(options.id())) {
      return;
    }
    addresses.putIfAbsent(received.from(), from);
    if (!gate.isOpen()) {
      // It must ask voters that it does not know yet, or that have moved since the founding.
      received
          .introduction()
          .filter(theirs -> theirs.roster().admitted())
          .ifPresent(theirs -> noteAddresses(theirs.configuration()));
    }
    stopOnError(() -> gate.received(received));
  }

  @Override
  public void deliver(PeerMessage received) {
    if (!stopped && upgrade.accepts(received.from(), received.version())) {
      dispatch(received.from(), received.message());
    }
  }

  private void dispatch(MemberId from, Message message) {
    LogAgreement.check(pump.raft(), from, message);
    links.received(from, message);
    if (message instanceof Message.SnapshotChunk chunk) {
      receiver.received(from, chunk);
    } else if (message instanceof Message.SnapshotReply reply) {
      sender.replied(from, reply);
    } else if (!(message instanceof Message.AppendRequest append) || limits.admits(append)) {
      pump.input(new Input.Received(from, message));
      if (message instanceof Message.AppendAccepted && !stopped) {
        compactor.compactIfDue();
      }
    }
  }

  @Override
  public void admitted() {
    runtime.recovered(initialState.orElseThrow());
    onAlarm();
  }

  @Override
  public void reachable(String peer) {
    // RaftNode learns it from the peer's next message.
    whileRunning(() -> events.reachable(peer));
  }

  @Override
  public void rejected(String remote, String reason) {
    whileRunning(() -> events.rejected(remote, reason));
  }

  @Override
  public void unreachable(String peer) {
    whileRunning(() -> {
      events.unreachable(peer, transport.lastError(peer).orElse("the connection was closed"));
      for (Member member : pump.raft().configuration().members()) {
        if (gate.isOpen() && member.address().equals(peer)) {
          links.sentTo(member.id()).entriesLost();
          evictedSender.superseded(member.id());
          upgrade.disconnected(member.id());
          pump.input(new Input.Unreachable(member.id()));
        }
      }
    });
  }

  private void onAlarm() {
    if (gate.isOpen()) {
      whileRunning(() -> pump.input(new Input.Woken()));
    }
  }

  private void resumeBacklog() {
    application.resume();
    wakeAt(pump.raft().deadlineNanos());
  }

  private void check() {
    checkAlarm.setNoLaterThan(nowNanos() + options.electionTimeoutNanos() / CHECKS_PER_TIMEOUT);
    gate.poll();
    if (writeStartNanos != NOT_WRITING) {
      events.writeTakes(nowNanos() - writeStartNanos);
    }
    if (leading) {
      events.followers(pump.raft());
      upgrade.upkeep().ifPresent(proposal -> requests.take(List.of(proposal)));
    }
    sender.endObsolete();
    evictedSender.dropIdle();
    compactor.compactIfDue();
    application.snapshotIfUrgent();
  }

  // ---- Effects

  @Override
  public long nowNanos() {
    return loop.ticker().nanoTime();
  }

  @Override
  public void stepped(Input input, List<Effect> effects) {
    runtime.stepped(pump.raft(), input, effects);
  }

  @Override
  public void write(List<Effect.Persist> batch) {
    writeStartNanos = nowNanos();
    store.write(batch, logThread, () -> written(batch));
  }

  @Override
  public void store(Roster roster, Runnable done) {
    store.write(roster, logThread, done);
  }

  private void written(List<Effect.Persist> batch) {
    long nanos = nowNanos() - writeStartNanos;
    writeStartNanos = NOT_WRITING;
    events.written(batch.size(), nanos);
    group.synced(nanos);
    pump.written();
    for (int i = 0; i < batch.size() && !stopped; i++) {
      Optional<Snapshot> snapshot = batch.get(i).snapshot();
      if (snapshot.isPresent()) {
        compactor.checkpointed(snapshot.get().last());
        receiver.checkpointed(snapshot.get().last());
      }
    }
  }

  @Override
  public void send(MemberId to, Message message) {
    if (message instanceof Message.SnapshotChunk) {
      evictedSender.superseded(to);
      sender.requested(to);
    } else if (message instanceof Message.AppendRequest append) {
      sendAppend(to, append);
    } else if (!(message instanceof Message.SnapshotReply)) {
      // The core's replies count the bytes of a snapshot without data.
      var _ = links.send(to, message);
    }
  }

  private void sendAppend(MemberId to, Message.AppendRequest append) {
    if (evictedSender.lacksEntries(append)) {
      evictedSender.send(to, append);
    } else {
      evictedSender.superseded(to);
      var _ = links.send(to, append);
    }
  }

  @Override
  public void transmit(MemberId to, Message message) {
    String address = addresses.get(to);
    if (address != null) {
      var envelope = new RaftEnvelope(options.id(), to, message);
      transport.send(address, gate.outgoing(envelope, upgrade.ownVersion()));
    }
  }

  @Override
  public void perform(Effect effect) {
    switch (effect) {
      case Effect.Apply apply -> application.add(apply);
      case Effect.Restore(var snapshot) -> application.restore(snapshot);
      case Effect.Accepted accepted -> {
        events.accepted(accepted, arrivedNanos);
        requests.accepted(accepted);
      }
      case Effect.Refused rejected -> requests.rejected(rejected);
      case Effect.ReadReady ready -> application.add(ready);
      case Effect.TransferEnded ended -> requests.transferEnded(ended);
      case Effect.RoleChanged changed -> roleChanged(changed);
      case Effect.MembershipChanged(var configuration) -> {
        membershipChanged(configuration);
        events.membershipChanged(configuration);
      }
      case Effect.Persist persist ->
          throw new IllegalStateException("EffectPump handles Persist itself");
      case Effect.Send send -> throw new IllegalStateException("EffectPump handles Send itself");
    }
  }

  @Override
  public void wakeAt(long deadlineNanos) {
    alarm.setNoLaterThan(deadlineNanos);
    limits.evict();
    if (gathers) {
      group.inFlight(nowNanos(), requests.inFlight());
      groupAlarm.setNoLaterThan(group.deadlineNanos());
    }
    board.publishProgress(pump.raft(), application.appliedIndex());
  }

  private void roleChanged(Effect.RoleChanged changed) {
    boolean wasLeading = leading;
    leading = changed.role() == Effect.Role.LEADER;
    if (wasLeading && !leading) {
      requests.leadershipLost(pump.raft().commitIndex());
    }
    publishStatus();
    events.roleChanged(changed, wasLeading && !leading);
  }

  private void membershipChanged(Configuration configuration) {
    noteAddresses(configuration);
    publishStatus();
  }

  private void noteAddresses(Configuration configuration) {
    for (Member member : configuration.members()) {
      addresses.put(member.id(), member.address());
    }
  }

  private Optional<Member> leader() {
    RaftNode raft = pump.raft();
    return raft.leader().flatMap(id -> raft.configuration().member(id));
  }

  private void publishStatus() {
    board.publish(pump.raft(), application.appliedIndex());
  }

  // ---- Shutdown

  /** Stops the member after a fatal error: a failed disk, a failed application or a bug. */
  private void fail(Throwable cause) {
    if (!stopped) {
      shutDown("member %s has stopped: %s".formatted(options.id(), cause.getMessage()), cause);
      events.failed(cause);
    }
  }

  /**
   * Stops the member.
   *
   * @param reason passed to the callers of pending requests
   * @return completes when the port is free and the log files are closed
   */
  CompletableFuture<Void> stop(String reason) {
    var transportClosed = new CompletableFuture<Void>();
    try {
      loop.execute(() -> {
        if (!stopped) {
          shutDown(reason, null);
          transport.closed().addListener(_ -> transportClosed.complete(null));
          events.closed();
        } else {
          transport.closed().addListener(_ -> transportClosed.complete(null));
        }
      });
    } catch (RejectedExecutionException loopStopped) {
      // The event loop has already stopped, and all channels and requests with it.
      transportClosed.complete(null);
    }
    return transportClosed.thenRunAsync(this::closeFiles, runtime::executeBlocking);
  }

  private synchronized void closeFiles() {
    snapshotThread.close();
    transferThread.close();
    readThread.close();
    logThread.close();
    store.close();
  }

  private void shutDown(String reason, Throwable cause) {
    stopped = true;
    pump.stop();
    application.stop();
    compactor.restart();
    sender.stop();
    receiver.stop();
    checkAlarm.cancel();
    board.publishStopped(Optional.ofNullable(cause));
    requests.stopped(reason, cause);
    reject(group.take());
    transport.close();
  }

  private void onLoop(Runnable task) {
    try {
      loop.execute(() -> whileRunning(task));
    } catch (RejectedExecutionException loopStopped) {
      // The member has ended with its event loop.
    }
  }

  private void whileRunning(Runnable task) {
    if (!stopped) {
      stopOnError(task);
    }
  }

  /** Runs a task; stops the member if it throws. */
  private void stopOnError(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }
}
