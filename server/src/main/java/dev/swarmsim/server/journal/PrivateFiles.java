package dev.swarmsim.server.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates the files and directories of recordings so that only their owner can read them. */
public final class PrivateFiles {
  private PrivateFiles() {}

  /** Creates a directory with its missing parents. One that exists keeps its permissions. */
  public static Path createDirectories(Path path) throws IOException {
    return isPosix(path)
        ? Files.createDirectories(
            path,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
        : Files.createDirectories(path);
  }

  /** Takes all permissions of others from a file, before anything is written to it. */
  public static void restrict(Path file) throws IOException {
    if (isPosix(file)) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
