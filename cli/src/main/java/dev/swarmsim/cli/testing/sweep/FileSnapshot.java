package dev.swarmsim.cli.testing.sweep;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The versions of the user's files before a sweep, to detect changes. */
final class FileSnapshot {
  static final int MAX_ENTRIES = 1_000_000;
  static final boolean IS_UNIX = File.separatorChar == '/';

  /** As in Linux. */
  private static final int MAX_LINKS = 40;

  final Map<Path, Long> versions = new HashMap<>();

  /** Reads some paths breadth first, with the targets of their links. */
  void add(Collection<Path> roots) {
    var pending = new ArrayDeque<>(roots);
    while (!pending.isEmpty() && versions.size() < MAX_ENTRIES) {
      Path path = pending.remove();
      boolean ofKernel = Stream.of("/proc", "/sys", "/dev").anyMatch(path::startsWith);
      if (!ofKernel && versions.putIfAbsent(path, version(path)) == null) {
        pending.addAll(Files.isSymbolicLink(path) ? List.of(realPath(path)) : list(path));
      }
    }
  }

  /** Returns a hash that any change of a path changes: no program can set the ctime back. */
  static long version(Path path) {
    String names = (IS_UNIX ? "unix:ctime,mode," : "") + "size,lastModifiedTime";
    try {
      long hash = 1;
      for (Object value : Files.readAttributes(path, names, LinkOption.NOFOLLOW_LINKS).values()) {
        hash = hash * 1_000_000_007 + value.hashCode();
      }
      return hash;
    } catch (IOException missing) {
      return -1;
    }
  }

  /** Returns the paths that have been written, created or deleted since the snapshot. */
  SortedSet<Path> changed() {
    var changed = new TreeSet<Path>();
    for (Path path : versions.keySet()) {
      boolean differs = version(path) != versions.get(path);
      if (differs && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        list(path).stream().filter(entry -> !versions.containsKey(entry)).forEach(changed::add);
      } else if (differs) {
        changed.add(path);
      }
    }
    return changed;
  }

  /** Lists a directory, without the trials of any sweep. Empty for a file, or if unreadable. */
  static List<Path> list(Path directory) {
    try (Stream<Path> all = Files.isDirectory(directory) ? Files.list(directory) : Stream.of()) {
      return all.filter(one -> !one.getFileName().toString().startsWith("swarmsim-trial-"))
          .toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }

  /** Resolves the links in an absolute path, also those whose target does not exist. */
  static Path realPath(Path path) {
    return realPath(path, 0);
  }

  private static Path realPath(Path path, int links) {
    try {
      return links < MAX_LINKS && Files.isSymbolicLink(path)
          ? realPath(path.resolveSibling(Files.readSymbolicLink(path)), links + 1)
          : path.toRealPath();
    } catch (IOException missing) {
      Path parent = path.getParent();
      return parent == null
          ? path
          : realPath(parent, links).resolve(path.getFileName()).normalize();
    }
  }
}
