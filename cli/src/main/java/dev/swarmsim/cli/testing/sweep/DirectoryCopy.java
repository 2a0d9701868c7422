package dev.swarmsim.cli.testing.sweep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** One job's copy of the project. It moves from run to run, and is restored for each. */
final class DirectoryCopy {
  private final ProjectFiles files;
  private final Map<Path, Path> linksToClientFiles;

  /** The version of each entry after the last restore, in the order of the entries. */
  private final long[] versions;

  /** The directory that stands for the root of the file system. */
  private Path root;

  /** Empty unless the last restore was completed. */
  private List<Path> placeholders = List.of();

  DirectoryCopy(ProjectFiles files, Path root) {
    this.files = files;
    this.linksToClientFiles = files.linksToClientFiles();
    this.versions = new long[files.entries.size()];
    this.root = root;
  }

  /** Returns the place of an absolute path in the copy. */
  Path pathOf(Path original) {
    int names = original.getNameCount();
    return names == 0 ? root : root.resolve(original.subpath(0, names));
  }

  void moveTo(Path place) throws IOException {
    root = Files.move(root, place);
  }

  /** Makes the copy equal to the project. Parents come first, so no trial's link is followed. */
  void restore(BooleanSupplier interrupted) throws IOException, InterruptedException {
    placeholders = List.of();
    boolean isNew = FileSnapshot.list(root).isEmpty();
    var touched = new HashSet<Path>();
    int index = 0;
    for (Path original : files.entries.keySet()) {
      if (interrupted.getAsBoolean()) {
        throw new InterruptedException();
      }
      if (isNew || versions[index++] != FileSnapshot.version(pathOf(original))) {
        Collections.addAll(touched, original, original.getParent());
        try {
          create(original, pathOf(original), isNew);
        } catch (NoSuchFileException deleted) {
          // The report names it as changed.
        }
      }
    }
    index = 0;
    for (Path original : files.entries.keySet()) {
      if (touched.contains(original)) {
        versions[index] = finish(original, pathOf(original));
      }
      index++;
    }
    Placeholders.markUnused(root);
    placeholders = files.placeholders();
    for (Path parent : placeholders.stream().map(Path::getParent).distinct().toList()) {
      Placeholders.markUnused(pathOf(parent));
    }
  }

  /** Lets the links to the user's {@link ClientFiles} lead into a home, until the next restore. */
  void leadTo(Path home) throws IOException {
    for (Map.Entry<Path, Path> link : linksToClientFiles.entrySet()) {
      Path copy = pathOf(link.getKey());
      // Before a restart, the program may have put a file of its own there.
      if (Files.isSymbolicLink(copy)) {
        Files.delete(copy);
        Files.createSymbolicLink(copy, home.resolve(link.getValue()));
      }
    }
  }

  /** Replaces the broken links by the other kind of placeholder, until the next restore. */
  void emptyPlaceholders() throws IOException {
    for (Path original : placeholders) {
      Files.delete(pathOf(original));
      Placeholders.create(original, pathOf(original), true);
    }
  }

  /** A listing uses all entries, because it shows a placeholder with the wrong type. */
  List<Path> usedPlaceholders() {
    boolean countsListings = !listedAllParents();
    return placeholders.stream()
        .filter(path -> wasUsed(path) || (countsListings && wasUsed(path.getParent())))
        .toList();
  }

  /** A tool such as esbuild does that to find its settings. It is no reason to copy the disk. */
  boolean listedAllParents() {
    return !placeholders.isEmpty() && Placeholders.wasUsed(root);
  }

  private boolean wasUsed(Path original) {
    return Placeholders.wasUsed(pathOf(original));
  }

  private void create(Path original, Path copy, boolean isNew) throws IOException {
    ProjectFiles.Form form = files.entries.get(original);
    boolean stays =
        form == ProjectFiles.Form.DIRECTORY && Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS);
    if (!isNew && !stays) {
      delete(copy);
    }
    switch (form) {
      case FILE -> Files.copy(original, copy, StandardCopyOption.COPY_ATTRIBUTES);
      case LINK ->
          Files.createSymbolicLink(
              copy, Files.isSymbolicLink(original) ? Files.readSymbolicLink(original) : original);
      case PLACEHOLDER -> Placeholders.create(original, copy, false);
      case BORROWED_OBJECTS -> GitFiles.borrow(original, copy);
      case DIRECTORY -> {
        copyMode(original, Files.createDirectories(copy));
        for (Path entry : FileSnapshot.list(copy)) {
          if (!files.entries.containsKey(original.resolve(entry.getFileName()))) {
            delete(entry);
          }
        }
      }
    }
  }

  /** Completes an entry, and returns its version, or 0 if it is valid only for this run. */
  private long finish(Path original, Path copy) throws IOException {
    ProjectFiles.Form form = files.entries.get(original);
    if (form == ProjectFiles.Form.DIRECTORY) {
      Files.setLastModifiedTime(copy, FileTime.fromMillis(original.toFile().lastModified()));
    } else if (form == ProjectFiles.Form.LINK) {
      Path real = FileSnapshot.realPath(original);
      Path target = files.isCopied(real) ? pathOf(real) : real;
      if (!leadsToNeighbour(original, real) && !FileSnapshot.realPath(copy).equals(target)) {
        Files.deleteIfExists(copy);
        Files.createSymbolicLink(copy, target);
        return 0;
      }
    } else if (original.endsWith(".git/info/exclude")) {
      GitFiles.exclude(files.shared, GitFiles.withWorktree(original), copy);
    } else if (form == ProjectFiles.Form.BORROWED_OBJECTS
        || (form == ProjectFiles.Form.FILE && GitFiles.rewrite(original, this::pathOf))) {
      return 0;
    }
    return FileSnapshot.version(copy);
  }

  /** Such a link is right as it is, and following it would count as a use of the placeholder. */
  private boolean leadsToNeighbour(Path link, Path real) throws IOException {
    return Files.isSymbolicLink(link)
        && !Files.readSymbolicLink(link).isAbsolute()
        && files.neighbourWith(real).isPresent();
  }

  /** The owner gets all rights, because a read-only directory could not be filled or deleted. */
  private static void copyMode(Path directory, Path copy) throws IOException {
    if (FileSnapshot.IS_UNIX) {
      Files.setAttribute(
          copy, "unix:mode", (int) Files.getAttribute(directory, "unix:mode") | 0700);
    }
  }

  /** Deletes as much of the copy as possible. */
  void delete() {
    try {
      delete(root);
    } catch (IOException undeletable) {
      // It stays in the directory for journals.
    }
  }

  static void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      copyMode(path, path);
      for (Path entry : FileSnapshot.list(path)) {
        delete(entry);
      }
    }
    Files.deleteIfExists(path);
  }
}
