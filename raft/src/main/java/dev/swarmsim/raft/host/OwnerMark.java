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

  /**
   * Verifies the owner, or durably marks a disk that has none.
   *
   * @throws IllegalArgumentException if the disk belongs to another member or the file is damaged
   */
  static void claim(Disk disk, String cluster, MemberId member) {
    String owner = "member %s of cluster \"%s\"".formatted(member, cluster);
    if (!disk.list(DIRECTORY).contains(NAME)) {
      disk.createDirectory(DIRECTORY);
      SmallFile.replace(disk, DIRECTORY, NAME, owner.getBytes(StandardCharsets.UTF_8));
      return;
    }
    String marked = new String(disk.read(PATH), StandardCharsets.UTF_8);
    if (!marked.equals(owner)) {
      throw new IllegalArgumentException(
          "%s: the storage belongs to %s, not to %s; use this member's own directory, or delete the file if the directory is correct and the file is damaged"
              .formatted(PATH, marked, owner));
    }
  }
}
