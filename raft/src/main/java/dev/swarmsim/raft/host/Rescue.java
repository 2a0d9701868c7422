package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.admission.Roster;
import dev.swarmsim.raft.storage.Disk;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.storage.RosterFile;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.util.List;
import java.util.Optional;

/**
 * Recovery from permanent quorum loss: turns a surviving member into a single-member group.
 *
 * <p>This is an unsafe last resort outside the Raft protocol. Choose the survivor whose last entry
 * has the latest term, and among those the longest log (see the {@code wal} command): entries
 * committed without it are lost. All of its entries are kept, even uncommitted ones, because some
 * may have been acknowledged. Never restart the other members with their old data, since they could
 * still form a quorum of the old group. Wipe their storage and add them with new ids.
 */
public final class Rescue {
  private Rescue() {}

  /**
   * Makes a stopped member the only member of its group from its next start. The change is durable
   * on return and safe to repeat. A disk supplied by the caller stays open.
   *
   * @param storage location of the member's log
   * @param self the member, with the address that it will listen on
   * @return position of the new membership entry; all earlier entries count as committed
   * @throws IllegalArgumentException if the storage is empty, in memory or another member's
   * @throws dev.swarmsim.raft.storage.DiskException on an I/O error, or if the member is running
   * @throws dev.swarmsim.raft.storage.CorruptLogException if the log is corrupt
   */
  public static LogPosition forceNewCluster(Storage storage, Member self) {
    return switch (storage) {
      case Storage.Memory() ->
          throw new IllegalArgumentException(
              "cannot recover a member that keeps its log in memory");
      case Storage.Files(var directory) -> {
        Disk disk = FileDisk.open(directory);
        try {
          yield forceNewCluster(disk, self);
        } finally {
          disk.close();
        }
      }
      case Storage.OnDisk(var disk) -> forceNewCluster(disk, self);
    };
  }

  private static LogPosition forceNewCluster(Disk disk, Member self) {
    var opened =
        WriteAheadLog.openWithCache(
            disk,
            LogStore.DIRECTORY,
            WriteAheadLog.Options.DEFAULT,
            WriteAheadLog.TOOL_CACHE_BYTES);
    try {
      DurableState found = opened.state();
      Optional<Roster> roster = RosterFile.read(disk, LogStore.DIRECTORY);
      roster.ifPresent(stored -> LogStore.requireOwner(stored, self.id()));
      // A founder writes the initial membership before it knows whether it is new.
      boolean onlyStarted =
          !LogStore.hasTakenPart(found.hardState().term())
              && roster.filter(stored -> !stored.admitted()).isPresent();
      if (found.equals(DurableState.EMPTY) || onlyStarted) {
        throw new IllegalArgumentException(
            "found no log of member %s to recover from; check the directory".formatted(self.id()));
      }
      long term = found.hardState().term() + 1;
      var last = new LogPosition(lastIndex(found) + 1, term);
      var group = new Entry.Membership(Configuration.of(List.of(self)));
      opened
          .log()
          .write(
              new Effect.Persist(
                  1,
                  Optional.of(new HardState(term, Optional.empty(), last.index())),
                  Optional.empty(),
                  List.of(new Entry(last.index(), term, group)),
                  true));
      opened.log().sync();
      return last;
    } finally {
      opened.log().close();
    }
  }

  private static long lastIndex(DurableState found) {
    return found.entries().isEmpty()
        ? found.snapshot().map(snapshot -> snapshot.last().index()).orElse(0L)
        : found.entries().getLast().index();
  }
}
