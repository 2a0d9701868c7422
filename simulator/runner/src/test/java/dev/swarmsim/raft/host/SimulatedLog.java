package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.storage.WriteAheadLog;
import dev.swarmsim.simulator.disk.SimDisk;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The log of a member on a simulated disk. Between a write and its sync a crash loses it. */
final class SimulatedLog implements LogStore {
  private final SimDisk disk;
  private final SimProcess process;
  private final WriteAheadLog log;
  private final DurableState found;

  /**
   * Opens what is on the disk.
   *
   * @param founders the membership of a group that is new
   */
  SimulatedLog(SimDisk disk, Configuration founders, SimProcess process) {
    this.disk = disk;
    this.process = process;
    WriteAheadLog.Opened opened = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);
    this.log = opened.log();
    DurableState state = opened.state();
    if (state.equals(DurableState.EMPTY)) {
      state = DurableState.founding(founders);
      log.write(
          new Effect.Persist(
              1, Optional.of(state.hardState()), Optional.empty(), state.entries(), true));
      log.sync();
    }
    this.found = state;
  }

  @Override
  public DurableState found() {
    return found;
  }

  @Override
  public void write(List<Effect.Persist> batch, Runnable done, Consumer<Throwable> failed) {
    try {
      batch.forEach(log::write);
      log.flush();
    } catch (RuntimeException cause) {
      failed.accept(cause);
      return;
    }
    process.afterVirtual(disk.syncNanos(), () -> sync(done, failed));
  }

  private void sync(Runnable done, Consumer<Throwable> failed) {
    if (disk.faults().stalled()) {
      disk.faults().await(() -> process.run(() -> sync(done, failed)));
      return;
    }
    try {
      log.sync();
    } catch (RuntimeException cause) {
      failed.accept(cause);
      return;
    }
    done.run();
  }

  @Override
  public void close() {
    log.close();
  }
}
