package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.transport.LoopAlarm;
import dev.swarmsim.raft.transport.NettyTransport;
import dev.swarmsim.raft.transport.RaftCodec;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.Wiring;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

/**
 * Runs a {@link RaftNode} on its event loop: passes requests, messages and timeouts to it, and
 * performs its effects.
 *
 * <p>Only {@link #listen}, {@link #status}, {@link #reject} and {@link #stop} may be called from
 * other threads.
 */
final class MemberHost implements EffectPump.Handler, Transport.Listener<RaftEnvelope> {
  /** Receives each step before its effects are performed. */
  interface StepListener {
    void stepped(RaftNode raft, Input input, List<Effect> effects);
  }

  private final RaftServerOptions options;
  private final EventLoop loop;
  private final LogStore store;
  private final EffectPump pump;
  private final StateMachineDriver application;
  private final PendingClientRequests requests;
  private final NettyTransport<RaftEnvelope> transport;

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
  private StepListener steps = (raft, input, effects) -> {};
  private boolean leading;
  private boolean stopped;

  /** Status that other threads can read. */
  private final StatusPublisher board;

  MemberHost(RaftServerOptions options, StateMachine machine, Wiring wiring, LogStore store) {
    this(options, machine, wiring, store, new SplittableRandom(new SecureRandom().nextLong()));
  }

  /** Creates a member with a given random generator, for reproducible tests. */
  MemberHost(
      RaftServerOptions options,
      StateMachine machine,
      Wiring wiring,
      LogStore store,
      RandomGenerator random) {
    this.options = options;
    this.loop = wiring.loop();
    this.store = store;
    this.board = new StatusPublisher(options.id());
    this.alarm = new LoopAlarm(loop, this::onAlarm);
    this.gathers = options.raft().gatherBytes() > 0 && !(store instanceof LogStore.InMemory);
    this.groupAlarm = new LoopAlarm(loop, this::submitGroupIfDue);
    var raft = new RaftNode(options.id(), options.raft(), store.found(), random, nowNanos());
    this.pump = new EffectPump(raft, this);
    this.requests = new PendingClientRequests(pump::input, this::leader);
    this.application = new StateMachineDriver(options, machine, requests, store.found());
    this.transport =
        new NettyTransport<>(
            wiring,
            new NettyTransport.Settings(
                options.address(), options.cluster(), options.links(), options.maxFrameBytes()),
            new RaftCodec(),
            this,
            this::fail);
    membershipChanged(raft.configuration());
  }

  /**
   * Sets the listener through which a simulation checks the member. Call it before {@link #listen}.
   */
  void onStep(StepListener listener) {
    steps = listener;
  }

  /** Opens the port, then starts the Raft node. */
  ChannelFuture listen() {
    return transport
        .listen()
        .addListener(
            listening -> {
              if (listening.isSuccess()) {
                stopOnError(() -> pump.input(new Input.Woken()));
              }
            });
  }

  RaftStatus status() {
    return board.read();
  }

  // ---- Input

  /** Processes requests from the mailbox. */
  void process(List<Request> batch) {
    if (stopped || !gathers) {
      submit(batch);
    } else {
      group.add(nowNanos(), batch);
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
    if (!stopped) {
      options.metrics().proposed(batch.size());
      stopOnError(() -> requests.take(batch));
    }
    if (stopped) {
      // Also if processing this batch stopped the member; failing a request twice is harmless.
      reject(batch);
    }
  }

  /** Fails requests that arrive after the member has stopped. */
  void reject(List<Request> batch) {
    var stoppedException =
        new RaftException.Stopped(
            "member %s has stopped".formatted(options.id()), board.read().failure().orElse(null));
    batch.forEach(request -> request.fail(stoppedException));
  }

  @Override
  public void received(String from, RaftEnvelope envelope) {
    if (stopped || !envelope.to().equals(options.id())) {
      return;
    }
    addresses.putIfAbsent(envelope.from(), from);
    stopOnError(
        () -> {
          pump.input(new Input.Received(envelope.from(), envelope.message()));
          if (envelope.message() instanceof Message.Heartbeat heartbeat) {
            checkLogComplete(envelope.from(), heartbeat);
          }
        });
  }

  /**
   * Detects a lost log. The commit index in a heartbeat never exceeds what this member has
   * acknowledged as durable, so a shorter log means that entries have disappeared from the disk.
   *
   * @throws LostLogException if the log ends before the commit index
   */
  private void checkLogComplete(MemberId from, Message.Heartbeat heartbeat) {
    RaftNode raft = pump.raft();
    boolean fromLeader = heartbeat.term() == raft.term() && raft.leader().equals(Optional.of(from));
    if (fromLeader && heartbeat.commit() > raft.log().lastIndex()) {
      throw new LostLogException(raft.id(), heartbeat.commit(), raft.log().lastIndex());
    }
  }

  @Override
  public void reachable(String peer) {
    // Nothing to do: RaftNode learns it from the peer's next message.
  }

  @Override
  public void unreachable(String peer) {
    if (stopped) {
      return;
    }
    stopOnError(
        () -> {
          for (Member member : pump.raft().configuration().members()) {
            if (member.address().equals(peer)) {
              pump.input(new Input.Unreachable(member.id()));
            }
          }
        });
  }

  private void onAlarm() {
    if (!stopped) {
      stopOnError(() -> pump.input(new Input.Woken()));
    }
  }

  // ---- Effects

  @Override
  public long nowNanos() {
    return loop.ticker().nanoTime();
  }

  @Override
  public void stepped(Input input, List<Effect> effects) {
    steps.stepped(pump.raft(), input, effects);
  }

  @Override
  public void write(List<Effect.Persist> batch) {
    long startNanos = nowNanos();
    store.write(
        batch,
        () ->
            onLoop(
                () -> {
                  long nanos = nowNanos() - startNanos;
                  options.metrics().written(batch.size(), nanos);
                  group.synced(nanos);
                  pump.written();
                }),
        cause -> onLoop(() -> fail(cause)));
  }

  @Override
  public void send(MemberId to, Message message) {
    String address = addresses.get(to);
    if (address != null) {
      transport.send(address, new RaftEnvelope(options.id(), to, message));
    }
  }

  @Override
  public void perform(Effect effect) {
    switch (effect) {
      case Effect.Apply(List<Entry> entries) -> application.apply(entries).ifPresent(pump::input);
      case Effect.Restore(var snapshot) -> application.restore(snapshot);
      case Effect.Accepted accepted -> requests.accepted(accepted);
      case Effect.Refused rejected -> requests.rejected(rejected);
      case Effect.ReadReady ready -> requests.readReady(ready);
      case Effect.TransferEnded ended -> requests.transferEnded(ended);
      case Effect.RoleChanged changed -> roleChanged(changed);
      case Effect.MembershipChanged(var configuration) -> membershipChanged(configuration);
      case Effect.Persist persist ->
          throw new IllegalStateException("EffectPump handles Persist itself");
      case Effect.Send send -> throw new IllegalStateException("EffectPump handles Send itself");
    }
  }

  @Override
  public void wakeAt(long deadlineNanos) {
    alarm.setNoLaterThan(deadlineNanos);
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
    options.metrics().roleChanged(changed.role(), changed.term(), changed.leader());
  }

  private void membershipChanged(Configuration configuration) {
    for (Member member : configuration.members()) {
      addresses.put(member.id(), member.address());
    }
    publishStatus();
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
      options.metrics().failed(cause);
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
      loop.execute(
          () -> {
            if (!stopped) {
              shutDown(reason, null);
            }
            transport.closed().addListener(closed -> transportClosed.complete(null));
          });
    } catch (RejectedExecutionException loopStopped) {
      // The event loop has already stopped, and all channels and requests with it.
      transportClosed.complete(null);
    }
    return transportClosed.thenRunAsync(store::close);
  }

  private void shutDown(String reason, Throwable cause) {
    stopped = true;
    pump.stop();
    board.publishStopped(Optional.ofNullable(cause));
    requests.stopped(reason, cause);
    reject(group.take());
    transport.close();
  }

  private void onLoop(Runnable task) {
    if (loop.inEventLoop()) {
      stopOnError(task);
    } else {
      loop.execute(() -> stopOnError(task));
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
