package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.ChangedFile.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares two states of a container's files, for {@code docker diff}. */
final class FileDiff {
  private FileDiff() {}

  /**
   * Returns the changes sorted by path. Their parent directories count as modified. The content of
   * mounts is left out.
   */
  static List<ChangedFile> between(
      Map<String, String> before, Map<String, String> now, MountTable mounts) {
    var kinds = new TreeMap<String, Kind>();
    now.forEach((path, text) -> {
      if (!before.containsKey(path)) {
        kinds.put(path, Kind.ADDED);
      } else if (!before.get(path).equals(text)) {
        kinds.put(path, Kind.MODIFIED);
      }
    });
    before.keySet().stream()
        .filter(path -> !now.containsKey(path))
        .forEach(path -> kinds.put(path, Kind.DELETED));
    kinds.keySet().removeIf(path -> mounts.isMounted(path) && !mounts.isMountPoint(path));
    for (String path : List.copyOf(kinds.keySet())) {
      if (path.endsWith("/")) {
        kinds.put(UnixPaths.resolve("/", path), kinds.remove(path));
      }
      for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
        kinds.putIfAbsent(path.substring(0, end), Kind.MODIFIED);
      }
    }
    return kinds.entrySet().stream()
        .map(entry -> new ChangedFile(entry.getKey(), entry.getValue()))
        .toList();
  }
}
