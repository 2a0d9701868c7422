package dev.swarmsim.simulator.machine.raft;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.host.HostRuntime;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The threads of a {@link dev.swarmsim.raft.host.RaftServer} as events of its simulated process.
 */
final class SimulatedRuntime implements HostRuntime {
  /** Longest wait of a snapshot's job, so that commands are applied between capture and write. */
  static final long MAX_SNAPSHOT_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Infrastructure infrastructure;
  private final String machine;
  private final SimProcess process;
  private final SimDisk disk;
  private final RaftChecks checks;
  private final ServerNode.Application application;
  private final RandomGenerator delays;

  SimulatedRuntime(
      Infrastructure infrastructure,
      String machine,
      SimProcess process,
      RaftChecks checks,
      ServerNode.Application application) {
    this.application = application;
    this.infrastructure = infrastructure;
    this.machine = machine;
    this.process = process;
    this.disk = infrastructure.machine(machine).disk();
    this.checks = checks;
    this.delays = infrastructure.randomNow("snapshot-thread", machine);
  }

  @Override
  public DiskThread thread(Task task) {
    return new Jobs(task);
  }

  @Override
  public IntConsumer throttle(long bytesPerSecond) {
    // A job runs within one event, so it has no duration to stretch.
    return _ -> {};
  }

  @Override
  public void executeBlocking(Runnable task) {
    task.run();
  }

  @Override
  public RandomGenerator random() {
    return infrastructure.randomNow("raft", machine);
  }

  @Override
  public void recovered(DurableState found) {
    checks.started(new RaftStart(infrastructure.nowNanos(), machine, found));
    application.admitted(found);
    infrastructure.changed();
  }

  @Override
  public void recoveredPartly(DurableState found, Supplier<DurableState> whole) {
    recovered(whole.get());
  }

  @Override
  public void stepped(RaftNode raft, Input input, List<Effect> effects) {
    RaftTrace.stepped(infrastructure.trace(), infrastructure.nowNanos(), machine, raft, input);
    checks.stepped(new RaftStep(infrastructure.nowNanos(), machine, raft, input, effects));
    application.stepped(raft, input, effects);
  }

  private final class Jobs implements DiskThread {
    private final Task task;

    /** The first one is running. */
    private final ArrayDeque<Supplier<Runnable>> jobs = new ArrayDeque<>();

    private boolean closed;

    Jobs(Task task) {
      this.task = task;
    }

    @Override
    public void execute(Supplier<Runnable> job) {
      jobs.add(job);
      if (jobs.size() == 1) {
        begin();
      }
    }

    @Override
    public void close() {
      closed = true;
    }

    private void begin() {
      long maxNanos =
          switch (task) {
            case LOG -> 0;
            case SNAPSHOT -> application.maxSnapshotDelayNanos();
            case TRANSFER -> application.maxTransferDelayNanos();
          };
      process.afterVirtual(maxNanos == 0 ? 0 : delays.nextLong(maxNanos), this::write);
    }

    private void write() {
      if (!closed) {
        Runnable syncs = jobs.getFirst().get();
        process.afterVirtual(disk.syncNanos(), () -> sync(syncs));
      }
    }

    private void sync(Runnable syncs) {
      if (disk.faults().stalled()) {
        disk.faults().await(() -> process.run(() -> sync(syncs)));
      } else if (!closed) {
        syncs.run();
        jobs.removeFirst();
        if (!jobs.isEmpty()) {
          begin();
        }
      }
    }
  }
}
