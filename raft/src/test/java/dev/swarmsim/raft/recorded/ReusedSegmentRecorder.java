package dev.swarmsim.raft.recorded;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.storage.SnapshotStore;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Writes a log whose segment has overwritten a longer one. Run it like {@link SessionRecorder}. It
 * ends without closing the log, as a killed process does.
 */
final class ReusedSegmentRecorder {
  static final Configuration GROUP =
      Configuration.of(List.of(new Member(new MemberId(1), "one:2377", "n1")));
  static final HardState STATE = new HardState(1, Optional.of(new MemberId(1)), 0);

  private ReusedSegmentRecorder() {}

  /** Writes 22 entries into the directory, and a snapshot after each tenth. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    var disk = FileDisk.open(directory);
    WriteAheadLog log =
        WriteAheadLog.openReusingSegments(disk, "raft", WriteAheadLog.Options.DEFAULT, 1 << 20)
            .log();
    var snapshots = new SnapshotStore(disk, "raft");
    for (long index = 1; index <= 22; index++) {
      log.write(
          new Effect.Persist(1, Optional.of(STATE), Optional.empty(), List.of(entry(index)), true));
      log.sync();
      if (index % 10 == 0) {
        var snapshot = new Snapshot(entry(index).position(), GROUP, ByteString.EMPTY);
        snapshots.create(snapshot.last(), GROUP).commit();
        log.write(new Effect.Persist(1, Optional.empty(), Optional.of(snapshot), List.of(), true));
        log.sync();
        snapshots.deleteBefore(index);
      }
    }
    Files.delete(directory.resolve("LOCK"));
  }

  /** Returns an entry of several blocks. */
  static Entry entry(long index) {
    return new Entry(
        index, 1, new Entry.Command(ByteString.copyFromUtf8((index + " ").repeat(400))));
  }
}
