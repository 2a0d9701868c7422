package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.run.repair.StoredFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Represents the etcd data directories and snapshots of one machine as files of that machine.
 *
 * <p>Each file holds only a reference. The files of a data directory refer to the directory itself,
 * so moving them moves the data. Any other read, such as that of {@code cp}, gets a reference to a
 * copy; see {@link #exported}.
 */
public final class EtcdFiles implements DataDirectories {
  public static final String DATABASE = "/member/snap/db";
  private static final String LOG = "/member/wal/0000000000000000-0000000000000000.wal";
  private static final String CONTENT =
      "swarmsim does not simulate the content of this file. It is ";
  private static final Pattern REFERENCE =
      Pattern.compile(CONTENT + "(directory|copy) ([0-9]{1,9})(?: of (\\S+))?\\.\n");

  /**
   * The database in a file.
   *
   * @param hasHash whether it is a snapshot, which ends with a checksum
   */
  public record Database(DatabaseCopy copy, boolean hasHash) {}

  private final EtcdGroups world;
  private final EtcdPod pod;
  private final HostFiles files;

  /** The data directories by the number in their references; empty for a deleted one. */
  private final List<Optional<DataDirectory>> directories = new ArrayList<>();

  /** The copies that have been opened here, by their numbers. No member runs on one. */
  private final Map<Integer, DataDirectory> opened = new TreeMap<>();

  EtcdFiles(EtcdGroups world, EtcdPod pod, HostFiles files) {
    this.world = world;
    this.pod = pod;
    this.files = files;
    files.watch(change -> {
      if (change.path().endsWith(DATABASE) || change.path().endsWith(LOG)) {
        pod.filesChanged();
      }
    });
  }

  private static String absolute(String path) {
    return UnixPaths.resolve("/root", path);
  }

  private Optional<String> text(String path) {
    return files.store().text(path);
  }

  // ---- References

  private String ofDirectory(int number) {
    return CONTENT + "directory " + number + " of " + pod.machine() + ".\n";
  }

  private static String ofCopy(int number) {
    return CONTENT + "copy " + number + ".\n";
  }

  private static Optional<Integer> number(String content, String kind) {
    Matcher parts = REFERENCE.matcher(content);
    return parts.matches() && parts.group(1).equals(kind)
        ? Optional.of(Integer.valueOf(parts.group(2)))
        : Optional.empty();
  }

  private Optional<DataDirectory> directory(String content) {
    return number(content, "directory")
        .filter(number -> number < directories.size() && content.equals(ofDirectory(number)))
        .flatMap(directories::get);
  }

  private Optional<DirectoryCopies.Copy> copy(String content) {
    return number(content, "copy").flatMap(world.copies()::find);
  }

  /**
   * Returns the content that a reader sees: a reference to a directory becomes one to a copy of it.
   *
   * @throws EtcdException if the disk cannot be read, or there is no room for another copy
   */
  public String exported(String content) {
    return directory(content).map(this::copyNow).orElse(content);
  }

  private String copyNow(DataDirectory data) {
    boolean stopped = pod.userOf(data).isEmpty();
    Optional<Integer> known = world.copies().current(data, stopped);
    if (known.isPresent()) {
      return ofCopy(known.get());
    }
    DataDirectory.Committed committed = pod.committed(data);
    DurableState log =
        committed.last().index() == 0
            ? DurableState.EMPTY
            : world.bootstrap().logOf(committed.state(), committed.last());
    var origin = new DirectoryCopies.Origin(data, data.version(), stopped, log);
    return ofCopy(
        world.copies().add(new DirectoryCopies.Copy(pod.copy(data), Optional.of(origin))));
  }

  /** Returns the content for the file of a snapshot, or throws as {@link #exported} does. */
  public String snapshot(DatabaseCopy copy) {
    return ofCopy(world.copies().add(new DirectoryCopies.Copy(copy, Optional.empty())));
  }

  /**
   * Returns the database in a file; empty if there is no such file.
   *
   * @throws EtcdException if the file is no database
   */
  public Optional<Database> database(String path) {
    return text(absolute(path))
        .map(content ->
            directory(content)
                .map(data -> new Database(pod.copy(data), false))
                .or(() ->
                    copy(content).map(one -> new Database(one.database(), one.origin().isEmpty())))
                .orElseThrow(() -> new EtcdException("invalid database")));
  }

  // ---- Directories

  /** Returns the reference in a directory's WAL and database; empty unless both have the same. */
  private Optional<String> reference(String path) {
    String root = absolute(path);
    return text(root + LOG).filter(content -> text(root + DATABASE).equals(Optional.of(content)));
  }

  private Optional<DirectoryCopies.Origin> origin(String path) {
    return reference(path).flatMap(this::copy).flatMap(DirectoryCopies.Copy::origin);
  }

  @Override
  public Optional<DataDirectory> at(String path) {
    Optional<DirectoryCopies.Origin> origin = origin(path);
    if (origin.isEmpty()) {
      return reference(path).flatMap(this::directory);
    }
    DataDirectory source = origin.get().directory();
    return Optional.of(
        opened.computeIfAbsent(
            number(reference(path).orElseThrow(), "copy").orElseThrow(),
            number -> open(source, origin.get().log(), number)));
  }

  private DataDirectory open(DataDirectory source, DurableState log, int number) {
    DataDirectory data = pod.newDirectory(source.group(), source.self(), log);
    data.applied(0, world.copies().find(number).orElseThrow().database().revision());
    return data;
  }

  /**
   * Returns the snapshots and copied databases among the files of a machine. Unlike {@link #at}, it
   * opens none.
   */
  static List<StoredDatabase> copiesIn(EtcdGroups world, FileStore files) {
    var found = new ArrayList<StoredDatabase>();
    for (StoredFiles.Found file : StoredFiles.beginningWith(files, CONTENT)) {
      Optional<DirectoryCopies.Copy> copy =
          number(file.content(), "copy").flatMap(world.copies()::find);
      if (copy.isPresent()
          && !file.path().endsWith(LOG)
          && !file.entry().endsWith(LOG.substring(1))) {
        found.add(
            new StoredDatabase(
                file.path(), file.entry(), copy.get().database(), copy.get().origin().isEmpty()));
      }
    }
    return found;
  }

  @Override
  public SortedMap<String, DataDirectory> originals() {
    var all = new TreeMap<String, DataDirectory>();
    for (String file : files.store().paths("/")) {
      if (file.endsWith(LOG)) {
        String path = file.substring(0, file.length() - LOG.length());
        Optional<DataDirectory> exact =
            origin(path).filter(this::isUnchanged).map(DirectoryCopies.Origin::directory);
        reference(path)
            .flatMap(this::directory)
            .or(() -> exact)
            .ifPresent(one -> all.put(path, one));
      }
    }
    return all;
  }

  @Override
  public SortedMap<String, DataDirectory> all() {
    var all = new TreeMap<String, DataDirectory>();
    for (String file : files.store().paths("/")) {
      if (file.endsWith(LOG)) {
        String path = file.substring(0, file.length() - LOG.length());
        at(path).ifPresent(data -> all.put(path, data));
      }
    }
    return all;
  }

  @Override
  public boolean isTaken(String path) {
    String root = absolute(path);
    return files.store().paths(root).stream().anyMatch(entry -> !entry.equals(root + "/"));
  }

  @Override
  public boolean isCopy(String path) {
    return origin(path).isPresent();
  }

  @Override
  public void prepare(String path) {
    String root = absolute(path);
    if (at(root).isEmpty() && (text(root + LOG).isPresent() || text(root + DATABASE).isPresent())) {
      throw EtcdException.lacking(
          "swarmsim does not simulate a data directory whose wal and snap/db are incomplete or do"
              + " not belong together; use etcdutl snapshot restore, or remove all of "
              + root
              + "/member");
    }
    origin(root).filter(this::isUnchanged).ifPresent(origin -> resume(root, origin.directory()));
    deleteUnreferenced();
  }

  private boolean isUnchanged(DirectoryCopies.Origin origin) {
    return origin.stopped()
        && directories.contains(Optional.of(origin.directory()))
        && origin.version().equals(origin.directory().version());
  }

  /** Lets an exact copy take the place of its original, which becomes the copy. */
  private void resume(String root, DataDirectory original) {
    String own = ofDirectory(directories.indexOf(Optional.of(original)));
    String copy = reference(root).orElseThrow();
    files
        .snapshot("/")
        .forEach((path, content) -> {
          if (content.equals(own)) {
            write(path, copy);
          }
        });
    write(root + LOG, own);
    write(root + DATABASE, own);
  }

  /** Frees the disk space of the directories whose files the user has removed. */
  private void deleteUnreferenced() {
    List<String> contents = List.copyOf(files.snapshot("/").values());
    for (int number = 0; number < directories.size(); number++) {
      Optional<DataDirectory> data = directories.get(number);
      if (data.isPresent()
          && !contents.contains(ofDirectory(number))
          && pod.userOf(data.get()).isEmpty()
          && world.copies().current(data.get(), true).isEmpty()) {
        data.get().delete();
        directories.set(number, Optional.empty());
      }
    }
  }

  @Override
  public void put(String path, DataDirectory data) {
    String root = absolute(path);
    directories.add(Optional.of(data));
    write(root + "/", "");
    write(root + LOG, ofDirectory(directories.size() - 1));
    write(root + DATABASE, ofDirectory(directories.size() - 1));
    deleteUnreferenced();
  }

  private void write(String path, String content) {
    long nowNanos = world.infrastructure().nowNanos();
    files.store().apply(new FileChange(nowNanos, FileChange.Kind.WRITE, path, content));
  }

  @Override
  public void delete(String path) {
    files.removeAll(absolute(path) + "/member");
    deleteUnreferenced();
  }

  @Override
  public void clear() {
    directories.replaceAll(_ -> Optional.empty());
    opened.clear();
  }
}
