package dev.swarmsim.simulator.container.files;

import dev.swarmsim.simulator.base.archive.FileTrees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Files in memory. */
public final class FileLayer implements FileStore {
  private final TreeMap<String, StringBuilder> entries = new TreeMap<>();

  /** The times of the entries that have changed, by their paths without a final slash. */
  private final Map<String, Long> times = new HashMap<>();

  public FileLayer(Map<String, String> files) {
    files.forEach((path, text) -> entries.put(path, new StringBuilder(text)));
  }

  @Override
  public void apply(FileChange change) {
    int before = entries.size();
    switch (change.kind()) {
      case WRITE -> entries.put(change.path(), new StringBuilder(change.text()));
      case APPEND ->
          entries.computeIfAbsent(change.path(), _ -> new StringBuilder()).append(change.text());
      case DELETE -> entries.remove(change.path());
    }
    String path = UnixPaths.resolve("/", change.path());
    changed(path, change.atNanos());
    if (entries.size() != before) {
      changed(FileTrees.parent(path), change.atNanos());
    }
  }

  private void changed(String path, long timeNanos) {
    times.compute(path, (_, _) -> has(path) ? timeNanos : null);
  }

  @Override
  public Optional<String> text(String path) {
    return isFile(path) ? Optional.of(entries.get(path).toString()) : Optional.empty();
  }

  @Override
  public boolean isFile(String path) {
    return !path.endsWith("/") && entries.containsKey(path);
  }

  @Override
  public boolean has(String root) {
    String directory = UnixPaths.asDirectory(root);
    String next = entries.ceilingKey(directory);
    return entries.containsKey(root) || (next != null && next.startsWith(directory));
  }

  @Override
  public List<String> paths(String root) {
    return entries.subMap(root, root + Character.MAX_VALUE).keySet().stream()
        .filter(path -> UnixPaths.isIn(path, root))
        .toList();
  }

  @Override
  public SortedMap<String, String> snapshot(String root) {
    var copy = new TreeMap<String, String>();
    paths(root).forEach(path -> copy.put(path, entries.get(path).toString()));
    return copy;
  }

  @Override
  public OptionalLong modifiedNanos(String path) {
    return times.containsKey(path) ? OptionalLong.of(times.get(path)) : OptionalLong.empty();
  }

  @Override
  public void modifiedNanos(String path, long timeNanos) {
    times.put(path, timeNanos);
  }

  void removeAll(String root) {
    paths(root).forEach(entries::remove);
    times.keySet().removeIf(path -> UnixPaths.isIn(path, root));
  }
}
