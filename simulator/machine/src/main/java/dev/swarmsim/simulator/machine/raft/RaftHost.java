package dev.swarmsim.simulator.machine.raft;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.ElectionRules;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.host.EffectPump;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.WriteAheadLog;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.CrashTrigger;
import dev.swarmsim.simulator.machine.DeadlineTimer;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.List;

/**
 * Runs a {@link RaftNode} on a simulated disk, clock and timer. It uses the same {@link EffectPump}
 * as the real host, so effects have the same order in both. A crash between the write and the sync
 * of a batch loses the batch.
 *
 * <p>With {@link ElectionRules#ETCD} it drops ticks as the loops of SwarmKit and etcd do; see
 * {@link TickerClock}.
 */
public final class RaftHost implements EffectPump.Handler {
  /** The callbacks of the program that contains the member. */
  public interface Application {
    /** Called after a step, before its effects are performed. */
    void stepped(Input input, List<Effect> effects);

    /** Called when all writes up to this number are durable. */
    void synced(long number);

    /** Sends a message to another member. */
    void send(MemberId to, Message message);

    /** Performs any effect other than a write or a message. */
    void perform(Effect effect);

    /** Called after a disk error has stopped the member; the program must stop too. */
    void diskFailed(DiskException failure);

    /** See {@link EffectPump.Handler#leaderSendsFirst}. */
    default boolean leaderSendsFirst() {
      return false;
    }
  }

  private final EffectPump pump;
  private final WriteAheadLog log;
  private final SimDisk disk;
  private final CrashTrigger crashTrigger;
  private final SimProcess process;
  private final Application application;
  private final DeadlineTimer timer;
  private final TickerClock clock;
  private boolean stopped;
  private long pendingWrite;
  private boolean syncing;

  public RaftHost(
      RaftNode raft,
      WriteAheadLog log,
      SimMachine machine,
      SimProcess process,
      Application application) {
    this.pump = new EffectPump(raft, this);
    this.log = log;
    this.disk = machine.disk();
    this.crashTrigger = machine.crashTrigger();
    this.process = process;
    this.application = application;
    this.timer = new DeadlineTimer(process, () -> input(new Input.Woken())).routine();
    this.clock = new TickerClock(process::nowNanos, raft.config().tickNanos());
    process.onPause(this::blockLoop, this::unblockLoop);
    process.onSkip(clock::skipped);
    timer.set(raft.deadlineNanos());
  }

  public RaftNode raft() {
    return pump.raft();
  }

  /** Queues an input for the member. */
  public void input(Input input) {
    pump.input(input);
  }

  /** Advances the member's clock to its next deadline. */
  public void expireTimer() {
    clock.advanceTo(raft().deadlineNanos());
    wakeAt(raft().deadlineNanos());
  }

  /** Stops the member permanently and ignores the results of writes in progress. */
  public void stop() {
    stopped = true;
    process.changes().report(WorldPart.MACHINES);
    pump.stop();
  }

  @Override
  public long nowNanos() {
    return clock.nowNanos();
  }

  @Override
  public void stepped(Input input, List<Effect> effects) {
    for (int i = 0; i < effects.size(); i++) {
      Effect effect = effects.get(i);
      if (effect instanceof Effect.RoleChanged || effect instanceof Effect.MembershipChanged) {
        process.changes().report(WorldPart.MACHINES);
      }
    }
    application.stepped(input, effects);
  }

  @Override
  public void write(List<Effect.Persist> batch) {
    if (passes(NodeFault.Point.BEFORE_WRITE)) {
      return;
    }
    try {
      boolean first = true;
      for (Effect.Persist persist : batch) {
        if (!first && passes(NodeFault.Point.BETWEEN_WRITES)) {
          log.flush();
          return;
        }
        log.write(persist);
        first = false;
      }
      log.flush();
      pendingWrite = batch.getLast().number();
    } catch (DiskException e) {
      fail(e);
      return;
    }
    long number = pendingWrite;
    syncing = true;
    blockLoop();
    process.afterVirtual(disk.syncNanos(), () -> syncEnds(number)).endsTransit();
    disk.faults().onSlowdownEnd(() -> process.run(() -> syncEnds(number)));
  }

  /** Completes a sync when its latency has passed or a slow-disk fault ends, whichever is first. */
  private void syncEnds(long number) {
    if (syncing && number == pendingWrite) {
      syncing = false;
      synced();
    }
  }

  private void synced() {
    if (stopped || passes(NodeFault.Point.BEFORE_SYNC)) {
      return;
    }
    if (disk.faults().stalled()) {
      disk.faults().await(() -> process.run(this::synced));
      return;
    }
    try {
      log.sync();
    } catch (DiskException e) {
      fail(e);
      return;
    }
    unblockLoop();
    application.synced(pendingWrite);
    if (!passes(NodeFault.Point.AFTER_SYNC)) {
      pump.written();
    }
  }

  /**
   * Stops the member and its program: it could otherwise acknowledge votes or entries that are not
   * durable.
   */
  private void fail(DiskException failure) {
    stop();
    application.diskFailed(failure);
  }

  private boolean passes(NodeFault.Point point) {
    boolean last = crashTrigger.passes(point);
    if (last) {
      stop();
    }
    return last;
  }

  @Override
  public void send(MemberId to, Message message) {
    if (!stopped && !passes(NodeFault.Point.BEFORE_SEND)) {
      application.send(to, message);
    }
  }

  @Override
  public void perform(Effect effect) {
    application.perform(effect);
    if (effect instanceof Effect.Apply) {
      var _ = passes(NodeFault.Point.AFTER_APPLY);
    }
  }

  @Override
  public void wakeAt(long deadlineNanos) {
    timer.set(clock.monotonicAt(deadlineNanos));
  }

  @Override
  public boolean leaderSendsFirst() {
    return application.leaderSendsFirst();
  }

  private void blockLoop() {
    if (dropsTicks()) {
      clock.block();
    }
  }

  private void unblockLoop() {
    if (dropsTicks()) {
      clock.unblock();
      wakeAt(raft().deadlineNanos());
    }
  }

  private boolean dropsTicks() {
    return !stopped && raft().config().electionRules() == ElectionRules.ETCD;
  }
}
