package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;

/** Result of a dry run of log recovery. */
public sealed interface Verdict {
  /** Returns a one-line summary for users. */
  String text();

  /** There is no segment and no snapshot: a member would start with an empty log. */
  record Absent() implements Verdict {
    @Override
    public String text() {
      return "no log here: a member would start with an empty log";
    }
  }

  /**
   * Recovery would accept the log.
   *
   * @param segments number of segments to replay
   * @param records number of records to replay
   * @param hardState recovered term, vote and commit hint
   * @param snapshot position of the snapshot, or the origin if there is none
   * @param last position of the last entry, or of the snapshot if no entry follows it
   * @param cutFile the newest segment, which is truncated if its tail is torn
   * @param cutOffset offset of the truncation
   * @param cutBytes bytes to truncate; 0 if the log ends cleanly
   */
  record Accepted(
      int segments,
      long records,
      HardState hardState,
      LogPosition snapshot,
      LogPosition last,
      String cutFile,
      long cutOffset,
      long cutBytes)
      implements Verdict {
    @Override
    public String text() {
      String state =
          "%d segments, %d records; term %d, vote %s, commit %d, snapshot %s, last entry %d of term %d"
              .formatted(
                  segments,
                  records,
                  hardState.term(),
                  hardState.vote().map(MemberId::toString).orElse("none"),
                  hardState.commit(),
                  snapshot.equals(LogPosition.ORIGIN) ? "none" : snapshot.toString(),
                  last.index(),
                  last.term());
      return cutBytes == 0
          ? "recovery would accept this: " + state
          : "recovery would cut %d torn bytes off %s at byte %d and accept the rest: %s"
              .formatted(cutBytes, cutFile, cutOffset, state);
    }
  }

  /**
   * Recovery would reject the log.
   *
   * @param path the corrupt or missing file
   * @param offset byte offset of the damage
   * @param reason the problem and what to do about it
   */
  record Refused(String path, long offset, String reason) implements Verdict {
    @Override
    public String text() {
      return "recovery would reject this: " + reason;
    }
  }

  /**
   * Checks the log in a directory, whose member may be running.
   *
   * @throws DiskException if the disk fails, or the log changes too fast to be read
   */
  static Verdict of(Disk disk, String directory) {
    return RepeatedRead.confirmed(
        directory, () -> read(disk, directory), verdict -> verdict instanceof Accepted);
  }

  private static Verdict read(Disk disk, String directory) {
    var reader = new LogReader(disk, directory, WriteAheadLog.TOOL_CACHE_BYTES);
    try {
      // The snapshot is read only to validate it.
      var _ = reader.read(false);
    } catch (CorruptLogException e) {
      return new Refused(e.path(), e.offset(), e.getMessage());
    }
    if (reader.segments().isEmpty()) {
      return new Absent();
    }
    LogReader.Segment last = reader.segments().getLast();
    long records = reader.segments().stream().mapToLong(LogReader.Segment::records).sum();
    LogImage image = reader.image();
    return new Accepted(
        reader.segments().size(),
        records,
        image.hardState(),
        image.snapshot(),
        image.last(),
        last.name(),
        last.content().validBytes(),
        last.content().usedBytes() - last.content().validBytes());
  }
}
