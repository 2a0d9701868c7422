package dev.swarmsim.raft.storage;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The files of segments that a checkpoint has replaced, kept for the next segments. Overwriting a
 * file changes no metadata, so its syncs are faster than those of a file that grows.
 *
 * <p>Only the segments that this object has named are kept. One from before a restart may have a
 * torn block, which a later recovery would take for damage.
 */
final class SpareSegments {
  /** Twice the default of {@code snapshotEveryBytes}, and room for a segment that overflows. */
  static final long MAX_BYTES = 192L << 20;

  private static final int MAX_FILES = 64;
  private static final Pattern NAME = Pattern.compile("log-0[0-9]{19}\\.spare");

  private record Spare(long fileId, long bytes) {}

  private final Disk disk;
  private final String directory;
  private final ArrayDeque<Spare> spares = new ArrayDeque<>();

  /** The file ids of the segments in use, by their names. Never iterated. */
  private final Map<String, Long> fileIds = new HashMap<>();

  SpareSegments(Disk disk, String directory) {
    this.disk = disk;
    this.directory = directory;
  }

  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the format of a new segment in a spare file, or else in a new one. */
  BlockFormat take(long firstSequence) {
    long fileId = spares.isEmpty() ? firstSequence : spares.removeFirst().fileId();
    return new BlockFormat(fileId, firstSequence);
  }

  /**
   * Gives a segment its name, durably. Its header and first record must be synced, so that a crash
   * never leaves only old records under a new name.
   */
  void name(BlockFormat segment) {
    String name = SegmentFormat.name(segment.firstSequence());
    disk.rename(path(segment.fileId()), directory + "/" + name);
    disk.syncDirectory(directory);
    fileIds.put(name, segment.fileId());
  }

  /** Keeps or deletes a segment that recovery no longer reads. */
  void retire(String name) {
    String path = directory + "/" + name;
    Long fileId = fileIds.remove(name);
    if (fileId != null && spares.size() < MAX_FILES) {
      var spare = new Spare(fileId, disk.length(path));
      if (spares.stream().mapToLong(Spare::bytes).sum() + spare.bytes() <= MAX_BYTES) {
        disk.rename(path, path(fileId));
        spares.add(spare);
        return;
      }
    }
    disk.delete(path);
  }

  /** Deletes all spare files, also those of an earlier run, and returns their names. */
  List<String> deleteAll() {
    spares.clear();
    List<String> names = disk.list(directory).stream().filter(SpareSegments::isName).toList();
    names.forEach(name -> disk.delete(directory + "/" + name));
    return names;
  }

  /** Returns the path of a file while it is no segment. */
  String path(long fileId) {
    return directory + "/log-" + SegmentFormat.padded(fileId) + ".spare";
  }
}
