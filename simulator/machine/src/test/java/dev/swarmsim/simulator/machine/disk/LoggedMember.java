package dev.swarmsim.simulator.machine.disk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;

/**
 * A log on a simulated disk, with every state that it may recover to: from the last synced one to
 * the last written one.
 */
final class LoggedMember {
  private final SimDisk disk;
  private final WriteAheadLog.Options options;
  private final List<DurableState> possible = new ArrayList<>(List.of(DurableState.EMPTY));
  private WriteAheadLog log;

  LoggedMember(SimDisk disk, long segmentBytes) {
    this.disk = disk;
    this.options = new WriteAheadLog.Options(segmentBytes);
  }

  DurableState latest() {
    return possible.getLast();
  }

  /** Opens the log and asserts that its state is possible. That state is then the only one. */
  WriteAheadLog.Opened open() {
    WriteAheadLog.Opened opened = WriteAheadLog.open(disk, "raft", options);
    assertTrue(
        possible.contains(opened.state()),
        () -> "came back with " + opened.state() + ", possible were " + possible);
    possible.clear();
    possible.add(opened.state());
    log = opened.log();
    return opened;
  }

  void write(Effect.Persist write) {
    // The state is possible as soon as the write is tried, because a failed write may have
    // reached the disk.
    possible.add(LogModel.after(latest(), write));
    log.write(write);
  }

  void sync() {
    log.sync();
    possible.subList(0, possible.size() - 1).clear();
  }
}
