package dev.swarmsim.cli.testing.sweep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which files each run gets as a copy, and which it shares through a symbolic link.
 *
 * <p>The plan starts at the root of the file system, so that every relative path stays valid. An
 * <em>opened</em> directory is a real one in the copy, and each of its entries is a link until the
 * plan copies it. The way to the working directory and to named paths is always opened. Other
 * directories are copied whole or not at all.
 */
final class CopyPlan {
  /** Budget of one copy in files, directories and links. */
  static final int MAX_ENTRIES = 1_000;

  static final int MAX_MEBIBYTES = 16;

  /**
   * The share of the rest of the project, which a program rarely uses. A full budget costs a tenth
   * of a trial's time.
   */
  private static final int MAX_UNNAMED_ENTRIES = 100;

  private final Path project;
  private final FileSnapshot snapshot;
  private final SortedSet<Path> entries = new TreeSet<>();
  private final Set<Path> copied = new HashSet<>();
  private long entriesLeft = MAX_ENTRIES;

  CopyPlan(Path directory, Path project, Set<Path> named, FileSnapshot snapshot) {
    this.project = project;
    this.snapshot = snapshot;
    open(directory);
    for (Path path : named) {
      if (openDivisible(path.getParent())) {
        entries.add(path);
      }
    }
    copyDirectories(named);
    named.forEach(this::openDivisible);
    openStateDirectories(directory);
    copyDirectories(entriesIn(named));
    copyDirectories(entriesIn(Set.of(directory)));
    entriesLeft = Math.min(entriesLeft, MAX_UNNAMED_ENTRIES);
    copyDirectories(entriesIn(Set.of(project)));
    var roots = new HashSet<>(named);
    roots.add(project);
    copyFiles(entriesIn(roots));
  }

  /** Returns all paths of a copy, each directory before its entries. */
  SortedSet<Path> entries() {
    return entries;
  }

  boolean isCopied(Path path) {
    return copied.contains(path);
  }

  boolean isInProject(Path path) {
    return path.startsWith(project);
  }

  /** Returns the paths of the project that the runs share. */
  List<Path> shared() {
    return entriesIn(Set.of(project)).stream().filter(path -> !isCopied(path)).toList();
  }

  private List<Path> entriesIn(Set<Path> roots) {
    return entries.stream().filter(path -> roots.stream().anyMatch(path::startsWith)).toList();
  }

  private void open(Path directory) {
    if (directory == null || !copied.add(directory)) {
      return;
    }
    open(directory.getParent());
    entries.add(directory);
    List<Path> inside = FileSnapshot.list(directory);
    if (directory.startsWith(project) || !project.startsWith(directory)) {
      entriesLeft -= inside.size();
    } else if (inside.size() > MAX_ENTRIES) {
      // A crowded ancestor, such as /tmp, keeps only what tools search for in their parents.
      inside.removeIf(entry -> !FileSnapshot.isIndivisible(entry));
    }
    entries.addAll(inside);
  }

  /**
   * Opens a directory and its parents unless one must stay whole, and returns whether it is open.
   */
  private boolean openDivisible(Path directory) {
    if (!isCopied(directory)
        && openDivisible(directory.getParent())
        && isDirectory(directory)
        && !FileSnapshot.isIndivisible(directory)) {
      open(directory);
    }
    return isCopied(directory);
  }

  private void openStateDirectories(Path directory) {
    for (Path path : snapshot.paths()) {
      if (path.startsWith(directory) && (isState(path) || path.endsWith(".terraform"))) {
        openDivisible(path);
      }
    }
  }

  /** Copies the directories that fit into the budget, the smallest first. */
  private void copyDirectories(Collection<Path> candidates) {
    var sizes = new TreeMap<Path, Long>();
    for (Path path : candidates) {
      if (entries.contains(path) && !isCopied(path) && isDirectory(path)) {
        sizes.put(path, snapshot.entriesBelow(path));
      }
    }
    for (Path directory : smallestFirst(sizes)) {
      if (sizes.get(directory) <= entriesLeft) {
        openRecursively(directory);
      }
    }
  }

  private void openRecursively(Path path) {
    if (isDirectory(path)) {
      open(path);
      FileSnapshot.list(path).forEach(this::openRecursively);
    }
  }

  /** Copies links, state files, and the files that fit into the budget, the smallest first. */
  private void copyFiles(List<Path> candidates) {
    var sizes = new TreeMap<Path, Long>();
    for (Path path : candidates) {
      if (Files.isSymbolicLink(path)) {
        copied.add(path);
      } else if (Files.isRegularFile(path) && Files.isReadable(path)) {
        sizes.put(path, isState(path) ? 0 : sizeOf(path));
      }
    }
    long bytesLeft = (long) MAX_MEBIBYTES << 20;
    for (Path file : smallestFirst(sizes)) {
      bytesLeft -= sizes.get(file);
      if (bytesLeft >= 0) {
        copied.add(file);
      }
    }
  }

  private static long sizeOf(Path file) {
    try {
      return Files.size(file);
    } catch (IOException deleted) {
      return 0;
    }
  }

  private static List<Path> smallestFirst(NavigableMap<Path, Long> sizes) {
    return sizes.keySet().stream().sorted(Comparator.comparing(sizes::get)).toList();
  }

  /** Returns whether a file is a state of Terraform or OpenTofu, or its backup. */
  private static boolean isState(Path path) {
    return path.toString().endsWith(".tfstate") || path.toString().endsWith(".tfstate.backup");
  }

  private static boolean isDirectory(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
        && Files.isReadable(path)
        && !FileSnapshot.isVirtual(path);
  }
}
