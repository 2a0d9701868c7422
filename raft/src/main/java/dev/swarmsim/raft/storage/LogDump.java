package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.wire.WireEntry;
import dev.swarmsim.raft.wire.WireRecord;
import java.util.List;
import java.util.OptionalLong;

/**
 * Dumps a log directory as text. Read-only, and continues after damage. {@link Verdict} reports
 * whether recovery would accept the log.
 */
public final class LogDump {
  private LogDump() {}

  /**
   * Returns one line per record and snapshot: file, offset, body length in bytes, checksum status
   * and content. Damage gets its own line, and so does a file that a running member has just
   * removed.
   */
  public static String render(Disk disk, String directory) {
    var text = new StringBuilder();
    for (String name : disk.list(directory)) {
      text.append(
          RepeatedRead.confirmed(
              directory + "/" + name,
              () -> renderFile(disk, directory, name),
              lines -> !lines.contains(" broken ")));
    }
    return text.toString();
  }

  private static String renderFile(Disk disk, String directory, String name) {
    var text = new StringBuilder();
    try {
      if (SegmentFormat.isName(name)) {
        renderSegment(text, name, disk.read(directory + "/" + name), directory);
      } else {
        long bytes = disk.length(directory + "/" + name);
        text.append("%s 0 %d %s%n".formatted(name, bytes, describeFile(disk, directory, name)));
      }
    } catch (DiskException e) {
      if (disk.list(directory).contains(name)) {
        throw e;
      }
      return "%s 0 ? removed by the running member%n".formatted(name);
    }
    return text.toString();
  }

  /**
   * Returns the byte offset of a segment's last intact record before any damage, if there is one.
   *
   * @param path the segment file
   */
  public static OptionalLong lastRecord(Disk disk, String path) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    if (!SegmentFormat.isName(name)) {
      return OptionalLong.empty();
    }
    try {
      List<StoredRecord> records =
          SegmentFormat.read(path, SegmentFormat.firstSequence(name), disk.read(path)).records();
      return records.isEmpty() ? OptionalLong.empty() : OptionalLong.of(records.getLast().offset());
    } catch (CorruptLogException e) {
      return OptionalLong.empty();
    }
  }

  private static void renderSegment(
      StringBuilder text, String name, byte[] bytes, String directory) {
    try {
      var content =
          SegmentFormat.read(directory + "/" + name, SegmentFormat.firstSequence(name), bytes);
      for (StoredRecord stored : content.records()) {
        text.append(
            "%s %d %d ok #%d %s%n"
                .formatted(
                    name,
                    stored.offset(),
                    stored.lengthBytes(),
                    stored.sequence(),
                    describe(stored.wire())));
      }
      content.broken().ifPresent(broken -> renderBreak(text, name, content, broken));
      long reserved = bytes.length - content.usedBytes();
      if (reserved > 0) {
        text.append("%s %d %d reserved%n".formatted(name, content.usedBytes(), reserved));
      }
    } catch (CorruptLogException e) {
      text.append("%s %d ? broken %s%n".formatted(name, e.offset(), e.getMessage()));
    }
  }

  private static void renderBreak(
      StringBuilder text, String name, SegmentFormat.Content content, SegmentFormat.Break broken) {
    String after =
        broken
            .validAfter()
            .map(at -> "; a valid record follows at byte " + at)
            .orElse("; nothing valid follows");
    text.append(
        "%s %d %d broken %s%s%n"
            .formatted(
                name,
                broken.offset(),
                content.usedBytes() - broken.offset(),
                broken.problem(),
                after));
  }

  private static String describeFile(Disk disk, String directory, String name) {
    if (SpareSegments.isName(name)) {
      return "kept for a later segment";
    }
    if (name.equals(RosterFile.NAME)) {
      return "ids of the members' directories";
    }
    if (!SnapshotFile.isName(name)) {
      return name.endsWith(".part") ? "partly received snapshot" : "not part of the log";
    }
    try (var snapshot = new SnapshotStore(disk, directory).open(SnapshotFile.position(name))) {
      snapshot.verify();
      return "ok snapshot of %s, %d bytes of state, %d voters"
          .formatted(snapshot.last(), snapshot.size(), snapshot.configuration().voters().size());
    } catch (CorruptLogException e) {
      return "broken " + e.getMessage();
    }
  }

  private static String describe(WireRecord record) {
    var text = new StringBuilder();
    if (record.hasSnapshot()) {
      text.append(
          "checkpoint snapshot=%d@%d "
              .formatted(record.getSnapshot().getIndex(), record.getSnapshot().getTerm()));
    }
    if (record.hasProvisionalSnapshot()) {
      var last = record.getProvisionalSnapshot();
      text.append(
          "provisional checkpoint snapshot=%d@%d ".formatted(last.getIndex(), last.getTerm()));
    }
    if (record.hasHardState()) {
      var state = record.getHardState();
      text.append(
          "term=%d vote=%d commit=%d "
              .formatted(state.getTerm(), state.getVote(), state.getCommit()));
    }
    text.append(entries(record.getEntriesList()));
    return text.toString().strip();
  }

  private static String entries(List<WireEntry> entries) {
    if (entries.isEmpty()) {
      return "";
    }
    var words = entries.stream().map(LogDump::describe).toList();
    return "entries=" + words.size() + ": " + String.join(", ", words);
  }

  private static String describe(WireEntry entry) {
    String payload =
        switch (entry.getPayloadCase()) {
          case COMMAND -> "command(" + entry.getCommand().size() + " bytes)";
          case MEMBERSHIP ->
              "membership(%d voters, %d outgoing, %d learners)"
                  .formatted(
                      entry.getMembership().getVotersCount(),
                      entry.getMembership().getOutgoingCount(),
                      entry.getMembership().getLearnersCount());
          case PAYLOAD_NOT_SET -> "no-op";
        };
    return entry.getIndex() + "@" + entry.getTerm() + " " + payload;
  }
}
