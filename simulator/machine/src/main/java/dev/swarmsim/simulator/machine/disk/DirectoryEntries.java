package dev.swarmsim.simulator.machine.disk;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Directory entries of a disk: the durable state, the current state, and the unsynced changes
 * between them.
 */
final class DirectoryEntries {
  private final SortedMap<String, SimFile> durable = new TreeMap<>();
  private final SortedMap<String, SimFile> present = new TreeMap<>();
  private final List<Change> unsynced = new ArrayList<>();

  /** A change to the entries of one directory. */
  private sealed interface Change {
    String path();
  }

  private record Created(String path, SimFile file) implements Change {}

  private record Deleted(String path) implements Change {}

  private record Renamed(String path, String to) implements Change {}

  static String directoryOf(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? "" : path.substring(0, slash);
  }

  /** Returns the file at a path, or null. */
  SimFile get(String path) {
    return present.get(path);
  }

  Collection<SimFile> files() {
    return present.values();
  }

  List<String> paths() {
    return List.copyOf(present.keySet());
  }

  List<String> list(String directory) {
    return present.keySet().stream()
        .filter(path -> directoryOf(path).equals(directory))
        .map(path -> path.substring(path.lastIndexOf('/') + 1))
        .toList();
  }

  SimFile create(String path) {
    var file = new SimFile();
    change(new Created(path, file));
    return file;
  }

  void delete(String path) {
    change(new Deleted(path));
  }

  void rename(String from, String to) {
    change(new Renamed(from, to));
  }

  void sync(String directory) {
    var kept = new ArrayList<Change>();
    for (Change change : unsynced) {
      if (directoryOf(change.path()).equals(directory)) {
        apply(change, durable);
      } else {
        kept.add(change);
      }
    }
    unsynced.clear();
    unsynced.addAll(kept);
  }

  /** Rolls back to the durable entries plus the first {@code kept} unsynced changes. */
  private int rollBack(int kept) {
    int lost = unsynced.size() - kept;
    unsynced.subList(0, kept).forEach(change -> apply(change, durable));
    unsynced.clear();
    present.clear();
    present.putAll(durable);
    return lost;
  }

  /**
   * Rolls back to the durable entries.
   *
   * @return how many changes were lost
   */
  long loseUnsynced() {
    return rollBack(0);
  }

  /** Makes all changes durable. */
  long keepUnsynced() {
    return rollBack(unsynced.size());
  }

  /**
   * Keeps a random prefix of the unsynced changes.
   *
   * @return how many changes were lost
   */
  long tear(RandomGenerator random) {
    return rollBack(unsynced.isEmpty() ? 0 : random.nextInt(unsynced.size() + 1));
  }

  void clear() {
    durable.clear();
    present.clear();
    unsynced.clear();
  }

  private void change(Change change) {
    unsynced.add(change);
    apply(change, present);
  }

  private static void apply(Change change, SortedMap<String, SimFile> names) {
    switch (change) {
      case Created created -> names.put(created.path(), created.file());
      case Deleted deleted -> names.remove(deleted.path());
      case Renamed renamed -> {
        SimFile file = names.remove(renamed.path());
        if (file != null) {
          names.put(renamed.to(), file);
        }
      }
    }
  }
}
