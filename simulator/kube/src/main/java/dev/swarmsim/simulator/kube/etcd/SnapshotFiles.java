package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.object.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The saved copies of etcd's database. They lie outside the machines, and all of those can read
 * them.
 */
public final class SnapshotFiles {
  public static final long MAX_BYTES = 256L << 20;

  private final SortedMap<String, DatabaseCopy> files = new TreeMap<>();

  /**
   * Saves a copy, and replaces an earlier one of that name.
   *
   * @throws EtcdException if there is no room
   */
  public void save(String path, DatabaseCopy copy) {
    long bytes = copy.data().size();
    for (Map.Entry<String, DatabaseCopy> file : files.entrySet()) {
      bytes += file.getKey().equals(normal(path)) ? 0 : file.getValue().data().size();
    }
    if (bytes > MAX_BYTES) {
      throw new EtcdException(
          "write %s: no space left on device; swarmsim keeps %s of snapshots, so reuse the name of an old one"
              .formatted(path, Quantity.ofBytes(MAX_BYTES)));
    }
    files.put(normal(path), copy);
  }

  public Optional<DatabaseCopy> find(String path) {
    return Optional.ofNullable(files.get(normal(path)));
  }

  public List<String> names() {
    return List.copyOf(files.keySet());
  }

  /** Returns one spelling for a path. */
  public static String normal(String path) {
    return path.replaceAll("/+", "/").replaceFirst("^\\./", "").replaceFirst("(?<=.)/$", "");
  }
}
