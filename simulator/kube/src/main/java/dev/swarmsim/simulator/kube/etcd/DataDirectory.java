package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.WriteAheadLog;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import java.util.List;
import java.util.Optional;

/** The data of one member on the disk of its machine: who it is, and its log. */
final class DataDirectory {
  private final SimDisk disk;
  private final String directory;
  private final EtcdGroup group;
  private final EtcdPeer self;
  private final DurableState first;

  /** etcd's consistent index: the last entry that its database contains. */
  private long appliedIndex;

  private long revision;
  private List<EtcdPeer> formerPeers = List.of();
  private boolean removed;
  private int starts;

  /**
   * @param directory the name of the log's directory on the disk
   * @param first what the log begins with; empty for a member that joins
   */
  DataDirectory(
      SimDisk disk, String directory, EtcdGroup group, EtcdPeer self, DurableState first) {
    this.disk = disk;
    this.directory = directory;
    this.group = group;
    this.self = self;
    this.first = first;
  }

  /** An open log, and whether it was written just now. */
  record Log(WriteAheadLog file, DurableState state, boolean isNew) {}

  String directory() {
    return directory;
  }

  EtcdGroup group() {
    return group;
  }

  /** Returns false for a cluster that began empty, and for a new member that has nothing yet. */
  boolean hasClusterObjects() {
    return !group.history().beganEmpty() && (appliedIndex > 0 || !first.equals(DurableState.EMPTY));
  }

  EtcdPod.Copy asCopy(String name) {
    // A restored directory that has never been used is as old as its snapshot.
    return new EtcdPod.Copy(name, starts == 0 ? -1 : group.history().number(), appliedIndex);
  }

  /** Returns the member as it was when the directory was created. Its ids never change. */
  EtcdPeer self() {
    return self;
  }

  /** Returns the members that a forced new cluster has removed. Its log still names them. */
  List<EtcdPeer> formerPeers() {
    return formerPeers;
  }

  void formerPeers(List<EtcdPeer> peers) {
    formerPeers = peers;
  }

  /** Returns whether it records the member's own removal, so that it never starts again. */
  boolean isRemoved() {
    return removed;
  }

  void markRemoved() {
    removed = true;
  }

  /** Counts a start of its member. */
  void started() {
    starts++;
  }

  /** Returns what is the same for as long as its content is. */
  Version version() {
    return new Version(starts, appliedIndex);
  }

  record Version(int starts, long appliedIndex) {}

  void applied(long index, long itsRevision) {
    appliedIndex = Math.max(appliedIndex, index);
    revision = Math.max(revision, itsRevision);
  }

  /** Returns the last revision that its database contains, without reading the disk. */
  long revision() {
    return first.equals(DurableState.EMPTY)
        ? revision
        : Math.max(revision, group.history().forkRevision());
  }

  /**
   * Opens the log.
   *
   * @throws DiskException if the disk fails
   * @throws CorruptLogException if the log is damaged
   */
  Log open() {
    WriteAheadLog.Opened opened =
        WriteAheadLog.open(disk, directory, WriteAheadLog.Options.DEFAULT);
    if (!opened.state().equals(DurableState.EMPTY) || first.equals(DurableState.EMPTY)) {
      return new Log(opened.log(), opened.state(), false);
    }
    opened
        .log()
        .write(
            new Effect.Persist(
                1, Optional.of(first.hardState()), first.snapshot(), first.entries(), true));
    opened.log().sync();
    return new Log(opened.log(), first, true);
  }

  /** The state after the last entry that a member knows to be committed. */
  record Committed(EtcdState state, LogPosition last) {}

  /** Reads the log of a member that does not run. It throws as {@link #open} does. */
  Committed read() {
    Log log = open();
    DurableState durable = log.state();
    log.file().close();
    EtcdState state =
        durable.snapshot().map(one -> EtcdState.decode(one.data())).orElseGet(group::firstState);
    long index = durable.snapshot().map(one -> one.last().index()).orElse(0L);
    long commit = Math.max(durable.hardState().commit(), appliedIndex);
    for (Entry entry : durable.entries()) {
      if (entry.index() > commit) {
        break;
      }
      index = entry.index();
      if (entry.payload() instanceof Entry.Command(var command)) {
        if (MemberChange.beginsWith(command.byteAt(0))) {
          state = state.after(MemberChange.decode(command.toByteArray()));
        } else {
          state.store().apply(group.decode(command, state.store()));
        }
      }
    }
    return new Committed(state, new LogPosition(index, durable.hardState().term()));
  }

  /** Deletes its files, as far as the disk allows. Nothing reads them again. */
  void delete() {
    try {
      for (String path : disk.paths()) {
        if (path.startsWith(directory + "/")) {
          disk.delete(path);
        }
      }
    } catch (DiskException failed) {
      // The remaining files only take space.
    }
  }
}
