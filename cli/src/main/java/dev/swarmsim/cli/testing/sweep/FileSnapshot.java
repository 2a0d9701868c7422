package dev.swarmsim.cli.testing.sweep;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Names, sizes and times of the files below some paths before a sweep, to detect changes. */
final class FileSnapshot {
  static final int MAX_ENTRIES = 100_000;
  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Directories that are often large, and that break if only a part of them is copied. */
  private static final List<String> INDIVISIBLE = List.of(".git", "node_modules");

  /** A path that is still to be read. Lower ranks are read first. */
  private record Pending(Path path, int rank) {}

  /** The rank that a path outside the working directory or an indivisible one adds to its depth. */
  private static final int LATER = 100;

  private final Map<Path, String> versions = new HashMap<>();
  private final Map<Path, List<Path>> directories = new HashMap<>();
  private final Queue<Pending> pending =
      new PriorityQueue<>(Comparator.comparingInt(Pending::rank).thenComparing(Pending::path));

  /** Reads the working directory and other paths breadth first, with the targets of their links. */
  FileSnapshot(Path directory, List<Path> others, int maxEntries) {
    pending.add(new Pending(directory, 0));
    for (Path other : others) {
      pending.add(
          new Pending(other, other.startsWith(directory) || !Files.isDirectory(other) ? 0 : LATER));
    }
    long beganNanos = System.nanoTime();
    while (!pending.isEmpty()
        && versions.size() < maxEntries
        && System.nanoTime() - beganNanos < MAX_NANOS) {
      read(pending.remove());
    }
  }

  private void read(Pending next) {
    Path path = next.path();
    if (versions.containsKey(path) || isVirtual(path)) {
      return;
    }
    versions.put(path, version(path));
    if (Files.isSymbolicLink(path)) {
      pending.add(new Pending(realPath(path), next.rank() + LATER));
    } else if (Files.isDirectory(path) && Files.isReadable(path)) {
      directories.put(path, list(path));
      for (Path entry : directories.get(path)) {
        pending.add(new Pending(entry, next.rank() + (isIndivisible(entry) ? 2 * LATER : 1)));
      }
    }
  }

  /** Returns a text that changes when a file is written, created or deleted. */
  private static String version(Path path) {
    try {
      var file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (file.isDirectory() || file.isOther()) {
        return "exists";
      }
      return file.size() + " " + file.lastModifiedTime().to(TimeUnit.NANOSECONDS);
    } catch (IOException missing) {
      return "missing";
    }
  }

  Set<Path> paths() {
    return versions.keySet();
  }

  /** Returns the number of entries below a path, or a huge number if some were not read. */
  long entriesBelow(Path path) {
    long count = versions.containsKey(path) ? 0 : MAX_ENTRIES;
    for (Path entry : directories.getOrDefault(path, List.of())) {
      count += 1 + entriesBelow(entry);
    }
    return count;
  }

  /** Returns the first path that the limits left out. */
  Optional<Path> firstUnread() {
    return Optional.ofNullable(pending.peek()).map(Pending::path);
  }

  /** Returns the paths that have been written, created or deleted since the snapshot. */
  SortedSet<Path> changed() {
    var changed = new TreeSet<Path>();
    for (Path path : versions.keySet()) {
      if (!version(path).equals(versions.get(path))) {
        changed.add(path);
      }
    }
    for (Path directory : directories.keySet()) {
      var created = new HashSet<>(list(directory));
      directories.get(directory).forEach(created::remove);
      changed.addAll(created);
    }
    return changed;
  }

  /** Lists a directory by name, without the trials of this sweep and of others. */
  static List<Path> list(Path directory) {
    var entries = new ArrayList<Path>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
      all.forEach(entries::add);
    } catch (IOException | DirectoryIteratorException unreadable) {
      // The program cannot list it either.
    }
    entries.removeIf(entry -> entry.getFileName().toString().startsWith("swarmsim-trial-"));
    Collections.sort(entries);
    return entries;
  }

  /** Resolves the links in a path, as far as it exists. */
  static Path realPath(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      return path.getParent() == null
          ? path
          : realPath(path.getParent()).resolve(path.getFileName());
    }
  }

  static boolean isIndivisible(Path path) {
    return INDIVISIBLE.stream().anyMatch(path::endsWith);
  }

  /** Returns whether a path belongs to the kernel's file systems. */
  static boolean isVirtual(Path path) {
    return path.startsWith("/proc") || path.startsWith("/sys") || path.startsWith("/dev");
  }
}
