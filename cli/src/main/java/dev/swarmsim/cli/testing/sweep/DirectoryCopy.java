package dev.swarmsim.cli.testing.sweep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;

/**
 * One run's copy of the user's files.
 *
 * @param root the directory that stands for the root of the file system
 */
record DirectoryCopy(Path root) {
  /** Returns the place of an absolute path in the copy. */
  Path pathOf(Path original) {
    return root.resolve(original.getRoot().relativize(original));
  }

  /** Creates the copy, unless an earlier start of the run has done so. */
  void create(CopyPlan plan) throws IOException {
    if (Files.exists(root)) {
      return;
    }
    var directoryTimes = new HashMap<Path, FileTime>();
    for (Path original : plan.entries()) {
      Path copy = pathOf(original);
      try {
        if (!plan.isCopied(original)) {
          Files.createSymbolicLink(copy, original);
        } else if (Files.isSymbolicLink(original)) {
          Files.createSymbolicLink(copy, linkTarget(original, plan));
        } else if (Files.isDirectory(original)) {
          copyDirectory(original, copy);
          directoryTimes.put(copy, Files.getLastModifiedTime(original));
        } else {
          Files.copy(original, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
      } catch (NoSuchFileException deleted) {
        // The report names it as changed.
      }
    }
    for (var directory : directoryTimes.entrySet()) {
      Files.setLastModifiedTime(directory.getKey(), directory.getValue());
    }
  }

  private static void copyDirectory(Path original, Path copy) throws IOException {
    Files.copy(original, copy, StandardCopyOption.COPY_ATTRIBUTES);
    // A read-only directory could be neither filled nor deleted.
    var posix = Files.getFileAttributeView(copy, PosixFileAttributeView.class);
    if (posix != null) {
      var mode = new HashSet<>(posix.readAttributes().permissions());
      mode.addAll(PosixFilePermissions.fromString("rwx------"));
      posix.setPermissions(mode);
    }
  }

  private Path linkTarget(Path link, CopyPlan plan) throws IOException {
    Path target = Files.readSymbolicLink(link);
    if (!target.isAbsolute()) {
      return target;
    }
    Path real = FileSnapshot.realPath(target);
    return plan.isInProject(real) ? pathOf(real) : target;
  }
}
