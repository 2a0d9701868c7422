package dev.swarmsim.raft.storage;

/** Writes a file whole, so that a crash leaves its old or its new content. */
public final class SmallFile {
  private SmallFile() {}

  /** Replaces a file in an existing directory; durable on return. */
  public static void replace(Disk disk, String directory, String name, byte[] content) {
    String path = directory + "/" + name;
    String unfinished = path + ".new";
    try (DiskFile file = disk.open(unfinished)) {
      file.truncate(0); // A crash may have left one.
      file.write(0, content);
      file.sync();
    }
    disk.rename(unfinished, path);
    disk.syncDirectory(directory);
  }
}
