package dev.swarmsim.simulator.container.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One process's view of the files: the initial contents, its own changes, and those of other
 * processes over time.
 */
final class FileTree {
  private final Shell shell;
  private final TreeMap<String, String> texts;
  private final List<FileChange> foreign;
  private final List<FileChange> own = new ArrayList<>();
  private int taken;

  FileTree(Shell shell, ProcessContext context) {
    this.shell = shell;
    this.texts = new TreeMap<>(context.files());
    this.foreign = context.changes();
  }

  /** Applies the changes of other processes up to the given time. */
  void advanceTo(long nowNanos) {
    while (taken < foreign.size() && foreign.get(taken).atNanos() <= nowNanos) {
      apply(foreign.get(taken));
      taken++;
    }
  }

  private void apply(FileChange change) {
    if (change.text().isPresent()) {
      texts.put(change.path(), change.text().get());
    } else {
      texts.keySet().removeIf(name -> isIn(name, change.path()));
    }
  }

  private static boolean isIn(String name, String path) {
    return name.equals(path) || name.startsWith(path.endsWith("/") ? path : path + "/");
  }

  private void change(String path, Optional<String> text) {
    var change = new FileChange(shell.nowNanos(), path, text);
    apply(change);
    own.add(change);
  }

  void put(String path, String text) {
    change(path, Optional.of(text));
  }

  /** Removes a file or directory tree. Returns false if it does not exist. */
  boolean remove(String path) {
    boolean there = exists(path);
    if (there) {
      change(path, Optional.empty());
    }
    return there;
  }

  Optional<String> text(String path) {
    return Optional.ofNullable(texts.get(path));
  }

  /** Returns whether a file exists at or below a path. */
  boolean exists(String path) {
    return !in(path).isEmpty();
  }

  /** Returns the files at or below a path. */
  SortedMap<String, String> in(String path) {
    var found = new TreeMap<String, String>();
    for (var file : texts.subMap(path, path + Character.MAX_VALUE).entrySet()) {
      if (isIn(file.getKey(), path)) {
        found.put(file.getKey(), file.getValue());
      }
    }
    return found;
  }

  Map<String, String> all() {
    return texts;
  }

  /** Returns this process's changes, oldest first. */
  List<FileChange> own() {
    return own;
  }
}
