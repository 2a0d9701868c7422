package dev.swarmsim.raft.host;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.storage.Disk;
import dev.swarmsim.raft.storage.SmallFile;
import java.nio.charset.StandardCharsets;

/**
 * File that records which member owns a disk. A member started on another member's log would
 * recover the wrong votes.
 */
final class OwnerMark {
  private static final String DIRECTORY = "owner";
  private static final String NAME = "name";
  private static final String PATH = DIRECTORY + "/" + NAME;

  private OwnerMark() {}

  static boolean exists(Disk disk) {
    return disk.list(DIRECTORY).contains(NAME);
  }

  /** Durably marks a disk that has no owner. */
  static void write(Disk disk, String cluster, MemberId member) {
    disk.createDirectory(DIRECTORY);
    byte[] owner = describe(cluster, member).getBytes(StandardCharsets.UTF_8);
    SmallFile.replace(disk, DIRECTORY, NAME, owner);
  }

  private static String describe(String cluster, MemberId member) {
    return "member %s of cluster \"%s\"".formatted(member, cluster);
  }

  /**
   * Verifies the mark of a disk that has one.
   *
   * @throws IllegalArgumentException if the disk belongs to another member or the file is damaged
   */
  static void verify(Disk disk, String cluster, MemberId member) {
    String owner = describe(cluster, member);
    String marked = new String(disk.read(PATH), StandardCharsets.UTF_8);
    if (!marked.equals(owner)) {
      throw new IllegalArgumentException(
          "%s: the storage belongs to %s, not to %s; use this member's own directory, or delete the file if the directory is correct and the file is damaged"
              .formatted(PATH, marked, owner));
    }
  }
}
