package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.storage.DiskFile;
import dev.swarmsim.raft.storage.WriteAheadLog;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.machine.disk.Latency;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.NodeContext;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Opens a Raft member's log on the machine's disk: for a new group, a restart or a forced new
 * cluster.
 */
public final class MemberOpener {
  private final NodeContext daemon;

  public MemberOpener(NodeContext daemon) {
    this.daemon = daemon;
  }

  /** Opens the first member of a new group. */
  public OpenedMember bootstrap(MemberId id, String group, Member self) {
    return open(id, group, _ -> DurableState.founding(Configuration.of(List.of(self))));
  }

  /** Opens a member from its log, which is empty for a member that has just joined. */
  public OpenedMember resume(MemberId id, String group) {
    return open(id, group, state -> state);
  }

  /**
   * Makes a stopped member the only one in its log (SwarmKit, {@code Node.restoreFromSnapshot} with
   * ForceNewCluster). Drops the entries not known to be committed, and appends the new membership
   * as a committed entry.
   *
   * @param applied the applied index, which may be ahead of the commit index on disk
   */
  public static void dropOthers(Machine machine, Member self, long applied) {
    WriteAheadLog.Opened opened = openLog(machine, self.id());
    try (WriteAheadLog log = opened.log()) {
      DurableState state = opened.state();
      long base = state.snapshot().map(snapshot -> snapshot.last().index()).orElse(0L);
      long last = state.entries().isEmpty() ? base : state.entries().getLast().index();
      long known = Math.min(last, Math.max(applied, machine.commit().index()));
      long index = Math.max(Math.max(base, known), state.hardState().commit()) + 1;
      long term = state.hardState().term() + 1;
      var alone = new Entry(index, term, new Entry.Membership(Configuration.of(List.of(self))));
      var hardState = new HardState(term, Optional.empty(), index);
      log.write(
          new Effect.Persist(1, Optional.of(hardState), Optional.empty(), List.of(alone), true));
      log.sync();
    }
  }

  /**
   * Returns the member's random stream, which differs after each restart so that timeouts do not
   * repeat.
   */
  private RandomGenerator random(MemberId id, DurableState onDisk) {
    var streams = daemon.world().streams();
    String time = streams.nameOf(daemon.world().nowNanos());
    return onDisk.equals(DurableState.EMPTY)
        ? streams.stream("raft", daemon.hostname(), id.toString())
        : streams.stream("raft", daemon.hostname(), id.toString(), time);
  }

  private interface InitialState {
    DurableState from(DurableState onDisk);
  }

  private OpenedMember open(MemberId id, String group, InitialState begin) {
    WriteAheadLog.Opened opened = openLog(daemon.machine(), id);
    DurableState onDisk = opened.state();
    DurableState state = begin.from(onDisk);
    if (!state.equals(onDisk)) {
      long known = onDisk.entries().isEmpty() ? 0 : onDisk.entries().getLast().index();
      Set<Entry> stored = new HashSet<>(onDisk.entries());
      List<Entry> changed =
          state.entries().stream()
              .filter(entry -> !stored.contains(entry) || entry.index() > known)
              .toList();
      opened
          .log()
          .write(
              new Effect.Persist(
                  1, Optional.of(state.hardState()), Optional.empty(), changed, true));
      opened.log().sync();
    }
    RaftNode raft = daemon.world().newMember(id, state, random(id, onDisk), daemon.nowNanos());
    daemon
        .world()
        .listener()
        .memberStarted(
            new MemberStart(daemon.world().nowNanos(), daemon.hostname(), id, group, state));
    return new OpenedMember(id, group, raft, opened.log());
  }

  /** Writes a snapshot as the whole log of a member that has not started yet. */
  public static void install(Machine machine, MemberId id, Snapshot snapshot) {
    var state = new HardState(snapshot.last().term(), Optional.empty(), snapshot.last().index());
    try (WriteAheadLog log = openLog(machine, id).log()) {
      log.write(new Effect.Persist(1, Optional.of(state), Optional.of(snapshot), List.of(), true));
      log.sync();
    }
  }

  /**
   * Returns what a member would find in its log after a clean stop, without touching its disk.
   *
   * @throws CorruptLogException if the log is damaged
   */
  public static DurableState copy(Machine machine, MemberId id, RandomGenerator random) {
    var scratch = new SimDisk(Latency.DEFAULT, random);
    String directory = logDirectory(id);
    scratch.createDirectory(directory);
    for (String path : machine.disk().paths()) {
      if (path.startsWith(directory + "/")) {
        try (DiskFile file = scratch.open(path)) {
          file.write(0, machine.disk().read(path));
        }
      }
    }
    WriteAheadLog.Opened opened =
        WriteAheadLog.open(scratch, directory, WriteAheadLog.Options.DEFAULT);
    opened.log().close();
    return opened.state();
  }

  /** Replaces all logs on a machine whose daemon does not run with that of one member. */
  public static void replace(Machine machine, MemberId id, DurableState state) {
    delete(machine);
    try (WriteAheadLog log = openLog(machine, id).log()) {
      log.write(
          new Effect.Persist(
              1, Optional.of(state.hardState()), state.snapshot(), state.entries(), true));
      log.sync();
    }
  }

  /** Deletes all logs of a machine whose daemon does not run. */
  public static void delete(Machine machine) {
    SimDisk disk = machine.disk();
    for (String path : disk.paths()) {
      disk.delete(path);
      disk.syncDirectory(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }
  }

  /** Returns the directory of a member's log on its disk. */
  public static String logDirectory(MemberId id) {
    return "raft-" + id;
  }

  private static WriteAheadLog.Opened openLog(Machine machine, MemberId id) {
    return WriteAheadLog.open(machine.disk(), logDirectory(id), WriteAheadLog.Options.DEFAULT);
  }
}
