package dev.swarmsim.simulator.container.files;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Mutable file contents by absolute path. A directory exists if it contains something or has an
 * entry of its own, whose path ends with a slash.
 */
public final class FileLayer {
  private final TreeMap<String, StringBuilder> entries = new TreeMap<>();

  public FileLayer(Map<String, String> files) {
    files.forEach((path, text) -> entries.put(path, new StringBuilder(text)));
  }

  /** Applies a change. Missing parent directories are implied. */
  public void apply(FileChange change) {
    switch (change.kind()) {
      case WRITE -> entries.put(change.path(), new StringBuilder(change.text()));
      case APPEND ->
          entries.computeIfAbsent(change.path(), path -> new StringBuilder()).append(change.text());
      case DELETE -> entries.remove(change.path());
    }
  }

  /** Returns the content of a regular file. */
  public Optional<String> text(String path) {
    return isFile(path) ? Optional.of(entries.get(path).toString()) : Optional.empty();
  }

  public boolean isFile(String path) {
    return !path.endsWith("/") && entries.containsKey(path);
  }

  /** Returns the sorted paths of the entries at or below a path. */
  public List<String> paths(String root) {
    return entries.subMap(root, root + Character.MAX_VALUE).keySet().stream()
        .filter(path -> UnixPaths.isIn(path, root))
        .toList();
  }

  /** Returns a copy of the entries at or below a path. */
  public SortedMap<String, String> snapshot(String root) {
    var copy = new TreeMap<String, String>();
    paths(root).forEach(path -> copy.put(path, entries.get(path).toString()));
    return copy;
  }

  void removeAll(String root) {
    paths(root).forEach(entries::remove);
  }
}
