package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * One process's view of the files: the initial contents, its own changes, and those of other
 * processes over time. Relative paths start at the working directory.
 *
 * <p>A path is present, absent or unknown. A method whose result depends on an unknown one throws
 * an {@link IllegalArgumentException}. Only the name of something new is assumed to be free.
 */
public final class FileTree {
  /** Whether a path exists. The real image may have one that is unknown. */
  public enum Presence {
    PRESENT,
    ABSENT,
    UNKNOWN
  }

  /** Characters that one process may write, beyond twice the files that it starts with. */
  private static final long MAX_WRITTEN = 1 << 26;

  private static final Pattern SYSTEM =
      Pattern.compile("/(s?bin|boot|dev|etc|home|lib|lib64|opt|proc|root|run|sys|usr|var)(/.*)?");
  private static final String NULL = "/dev/null";

  private final Shell shell;
  private final List<FileChange> own = new ArrayList<>();

  /** The paths that it has removed without having their files, which are the image's. */
  private final Set<String> removed = new HashSet<>();

  /** The files that a line of the terminal has written. */
  private final Set<String> written = new TreeSet<>();

  private FileStore files;
  private boolean ignoresGaps;
  private int taken;
  private long room;

  FileTree(Shell shell, ProcessContext context, FileStore files) {
    this.shell = shell;
    this.room = MAX_WRITTEN + 2 * context.files().values().stream().mapToLong(String::length).sum();
    this.files = files;
  }

  /** Continues with the files of another machine or container. */
  void files(FileStore other) {
    files = other;
    removed.clear();
    written.clear();
  }

  /** Applies the changes of other processes up to the given time. */
  void advanceTo(long nowNanos) {
    List<FileChange> foreign = shell.context().changes();
    while (taken < foreign.size() && foreign.get(taken).atNanos() <= nowNanos) {
      apply(foreign.get(taken));
      taken++;
    }
  }

  /** Applies a change of another process. */
  void apply(FileChange change) {
    files.apply(change);
  }

  /** Returns the absolute form of a path. */
  public String resolve(String path) {
    return UnixPaths.resolve(directory(), path);
  }

  String directory() {
    return shell.scope().state().directory();
  }

  // ---- Looking up

  /** Looks a path up. The files of a machine throw instead of being unknown. */
  public Presence lookUp(String path) {
    String whole = resolve(path);
    if (path.isEmpty() || isBehindFile(path)) {
      return Presence.ABSENT;
    } else if (UnixPaths.isIn(directory(), whole) || files.has(whole) || isOfImage(whole)) {
      return Presence.PRESENT;
    }
    return knowsAllIn(FileTrees.parent(whole))
            || isGone(whole)
            || shell.assuming().knowsMissing(whole)
        ? Presence.ABSENT
        : Presence.UNKNOWN;
  }

  /** Returns whether a path uses a file as a directory. */
  public boolean isBehindFile(String path) {
    for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
      if (hasFile(resolve(path.substring(0, slash)))) {
        return true;
      }
    }
    return false;
  }

  private ImageFiles image() {
    return shell.context().system().imageFiles();
  }

  private boolean isOfImage(String whole) {
    return image().has(whole) && !shell.context().mounts().isMounted(whole) && !isGone(whole);
  }

  private boolean isGone(String whole) {
    return !whole.equals("/")
        && (removed.contains(whole)
            || shell.context().system().wasRemoved(whole)
            || isGone(FileTrees.parent(whole)));
  }

  private boolean hasFile(String whole) {
    return files.isFile(whole) || (image().isFile(whole) && isOfImage(whole));
  }

  /** Returns whether a directory has only the files that are simulated or listed for its image. */
  private boolean knowsAllIn(String whole) {
    // A probe looks for the files that an unknown server writes.
    if (!shell.assuming().trustsFiles()
        || shell.assuming().isProbe()
        || shell.context().mounts().isMounted(whole)) {
      return false;
    }
    // Outside the system, a directory with files of the user is taken for the user's own.
    return image().listsAll(whole)
        || (shell.isTyped()
            && !whole.equals("/")
            && !SYSTEM.matcher(whole).matches()
            && files.has(whole));
  }

  public boolean exists(String path) {
    Presence presence = lookUp(path);
    if (presence == Presence.UNKNOWN) {
      throw unknown(
          path, "the image may have " + resolve(path) + ", but its files are not simulated");
    }
    if (presence == Presence.ABSENT) {
      Optional<Gap> gap = consult(path, Gap.Effect.MAY_OMIT);
      if (!isInBoundDirectory(path)
          && gap.filter(found -> found.isAtLeast(Gap.Effect.SKIPS)).isPresent()) {
        throw unknown(path, resolve(path) + " may exist, because " + gap.get().sentence());
      }
    }
    return presence == Presence.PRESENT;
  }

  /** On a machine, a directory that a container has bound is mostly the user's own. */
  private boolean isInBoundDirectory(String path) {
    return shell.isOnMachine() && !UnixPaths.isIn(resolve(path), "/var/lib/docker");
  }

  /**
   * Records the gap of a directory into which a script that has not run in full may have written.
   */
  public void readsAllOf(String directory) {
    var _ = consult(directory, Gap.Effect.SKIPS);
  }

  /** Reads files for a client such as docker, whose output is not made of them. */
  public <T> T withoutGaps(Supplier<T> access) {
    ignoresGaps = true;
    try {
      return access.get();
    } finally {
      ignoresGaps = false;
    }
  }

  private Optional<Gap> gap(String whole) {
    return ignoresGaps
        ? Optional.empty()
        : files.gap(whole).or(() -> shell.context().system().gap(whole, shell.clock().nowNanos()));
  }

  /** Passes the gap of a line that has ended on to the files that it has written. */
  void markWritten(Gap gap) {
    written.forEach(path -> files.mark(path, gap));
  }

  /** Returns the gap of a path, and records it for the script's results if it is grave enough. */
  private Optional<Gap> consult(String path, Gap.Effect least) {
    Optional<Gap> gap = gap(resolve(path));
    gap.filter(found -> found.isAtLeast(least)).ifPresent(shell::omits);
    return gap;
  }

  private IllegalArgumentException unknown(String path, String why) {
    shell.assuming().note("the file " + path);
    return new IllegalArgumentException(why);
  }

  public boolean isFile(String path) {
    return exists(path) && hasFile(resolve(path));
  }

  public boolean isDirectory(String path) {
    return exists(path) && !hasFile(resolve(path));
  }

  /** Returns whether a path is known only by its name, from the list of its image. */
  boolean isOnlyListed(String path) {
    return isOfImage(resolve(path)) && !files.has(resolve(path));
  }

  /** Returns whether a path is known to exist, as for a name that a program is about to create. */
  public boolean isTaken(String path) {
    return lookUp(path) == Presence.PRESENT;
  }

  /**
   * Returns whether a test in a server or a build takes an unknown path for absent. Such a script
   * waits for a file of its own, often in an image whose name is made up.
   */
  boolean guessesAbsent(String path) {
    return !shell.isTyped()
        && !shell.assuming().succeeds()
        && lookUp(path) == Presence.UNKNOWN
        && (!SYSTEM.matcher(resolve(path)).matches()
            || shell.context().mounts().isMounted(resolve(path)));
  }

  /** Throws the error of the system if a path is absent. */
  public void require(String path) {
    if (!exists(path)) {
      throw absence(path);
    }
  }

  private FileAccessException absence(String path) {
    return new FileAccessException(
        path,
        isBehindFile(path)
            ? FileAccessException.NOT_A_DIRECTORY
            : FileAccessException.NO_SUCH_FILE);
  }

  /** Throws unless a path is a directory. Only a typed command doubts an unknown one. */
  public void requireDirectory(String path) {
    if (shell.isTyped() || lookUp(path) != Presence.UNKNOWN) {
      require(path);
      if (isFile(path)) {
        throw new FileAccessException(path, FileAccessException.NOT_A_DIRECTORY);
      }
    }
  }

  /** Throws unless the directory in which a path would be created exists. */
  public void requireParent(String path) {
    if (path.isEmpty() || isBehindFile(path)) {
      throw absence(path);
    }
    // A program that was not run may have created it.
    String parent = FileTrees.parent(resolve(path));
    if (shell.isTyped() || shell.assuming().trustsFiles()) {
      requireDirectory(parent);
    }
  }

  // ---- Reading

  /** Returns the content of a file; empty if the path is absent or a directory. */
  public Optional<String> text(String path) {
    if (!isFile(path)) {
      return Optional.empty();
    }
    String whole = resolve(path);
    String text =
        files
            .text(whole)
            .orElseThrow(() ->
                unknown(path, "the content of the image's file " + whole + " is not simulated"));
    shell.assuming().readFile(whole, text);
    // A server leaves the user's files alone, so only a mark of the file itself counts then.
    boolean isMarked = !gap(whole).equals(gap(FileTrees.parent(whole)));
    if (isMarked || text.isEmpty() || !isInBoundDirectory(path)) {
      var _ = consult(path, isMarked ? Gap.Effect.MAY_OMIT : Gap.Effect.SKIPS);
    }
    return Optional.of(text);
  }

  /** Returns the size of a file; empty for a directory. */
  public OptionalLong sizeBytes(String path) {
    if (!isFile(path)) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        files
            .text(resolve(path))
            .map(FileContent::sizeBytes)
            .orElseThrow(() ->
                unknown(path, "the size of the image's file " + resolve(path) + " is not known")));
  }

  /** Returns the content of a file, or throws the error of the system. */
  String read(String path) {
    if (path.equals(NULL)) {
      return "";
    } else if (path.startsWith("/dev/")
        && !path.startsWith("/dev/shm/")
        && (shell.isOnMachine() || !files.isFile(path))) {
      throw unknown(path, "input from " + path + " is not supported");
    }
    require(path);
    return shell
        .work()
        .counted(
            text(path)
                .orElseThrow(
                    () -> new FileAccessException(path, FileAccessException.IS_A_DIRECTORY)));
  }

  /** Returns the sorted names in a directory. */
  public List<String> names(String path) {
    if (!isComplete(path)) {
      throw unknown(path, resolve(path) + " has files that are not simulated");
    }
    return knownNames(path);
  }

  /** Returns whether {@link #knownNames} are all names in a directory. */
  public boolean isComplete(String path) {
    String whole = resolve(path);
    return shell.isOnMachine()
        ? files.listsAll(whole)
        : knowsAllIn(whole)
            || isGone(whole)
            || shell.assuming().knowsMissing(UnixPaths.asDirectory(whole) + "*");
  }

  /** Returns the sorted names in a directory that are simulated, or listed for its image. */
  public List<String> knownNames(String path) {
    Optional<Gap> gap =
        consult(path, Gap.Effect.MAY_OMIT).filter(found -> found.isAtLeast(Gap.Effect.OMITS));
    // The log of a detached script would show a conclusion from the incomplete list.
    if (gap.isPresent()
        && shell.outputs().isCaptured()
        && (!shell.isTyped() || shell.context().system().isDetached())) {
      throw unknown(path, gap.get().sentence());
    }
    String prefix = UnixPaths.asDirectory(resolve(path));
    var entries = new ArrayList<>(files.paths(prefix));
    image().paths(prefix).stream().filter(entry -> isOfImage(resolve(entry))).forEach(entries::add);
    shell.work().countEntries(entries.size());
    return entries.stream()
        .map(entry -> entry.substring(prefix.length()).split("/", 2)[0])
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the names against which a pattern is matched. */
  List<String> namesForPattern(String directory, String pattern) {
    String path = directory.isEmpty() ? "." : directory;
    if (shell.isTyped() && !isDirectory(path)) {
      return List.of();
    } else if (isComplete(path)) {
      return knownNames(path);
    } else if (!shell.isTyped()) {
      shell.assuming().doubt("the files in " + path);
      return knownNames(path);
    }
    // On a machine, a pattern such as etcd* names what is simulated, or else its use is refused.
    return shell.isOnMachine() && !pattern.startsWith("*") ? knownNames(path) : names(path);
  }

  /** Like {@link #knownNames}, and reports it if the real directory has more. */
  public List<String> namesInPart(String path) {
    if (!isComplete(path)) {
      shell.showsPart(
          "only some files of %s are simulated, so the real directory has more"
              .formatted(resolve(path)));
    }
    return knownNames(path);
  }

  /** Returns the entries at or below a path, by their absolute paths; see {@link FileStore}. */
  public SortedMap<String, String> snapshot(String path) {
    return counted(path, files.snapshot(resolve(path)));
  }

  /** Like {@link #snapshot(String)}, for entries that are about to be moved. */
  public SortedMap<String, String> moving(String path) {
    return counted(path, files.moving(resolve(path)));
  }

  private SortedMap<String, String> counted(String path, SortedMap<String, String> entries) {
    String whole = resolve(path);
    boolean ofImage =
        image().paths(whole).stream()
            .anyMatch(entry -> isOnlyListed(entry) && !entry.equals(whole + "/"));
    if (ofImage || (!shell.isOnMachine() && !hasFile(whole) && !isComplete(path))) {
      throw unknown(path, whole + " has content of the image, which is not simulated");
    }
    var _ = consult(path, Gap.Effect.OMITS);
    entries.forEach((entry, text) -> shell.work().counted(entry + text));
    return entries;
  }

  Map<String, String> snapshot() {
    return files.snapshot("/");
  }

  /** Returns the virtual time of the last change of a file or directory. */
  public long modifiedNanos(String path) {
    String whole = resolve(path);
    return files
        .modifiedNanos(whole)
        .orElseGet(() -> shell.context().system().modifiedNanos(whole));
  }

  // ---- Changing

  /** Sets the time of a file or directory. */
  public void modifiedNanos(String path, long timeNanos) {
    files.modifiedNanos(resolve(path), timeNanos);
  }

  private void change(FileChange.Kind kind, String path, String text) {
    if (shell.context().mounts().isReadOnly(path)) {
      throw new FileAccessException(path, "Read-only file system");
    }
    room -= text.length();
    if (room < 0) {
      throw new WorkLimit.ExceededException();
    }
    var change = new FileChange(shell.clock().nowNanos(), kind, path, text);
    files.apply(change);
    if (shell.line().isEmpty()) {
      own.add(change);
    } else if (kind == FileChange.Kind.DELETE) {
      written.remove(path);
    } else if (!path.endsWith("/")) {
      written.add(path);
    }
  }

  /** Writes or appends to a file, whose directory must exist. */
  public void write(FileChange.Kind kind, String path, String text) {
    if (path.equals(NULL)) {
      return;
    } else if (path.startsWith("/dev/tcp/")) {
      shell.assuming().note("/dev/tcp");
    }
    requireParent(path);
    if (path.endsWith("/") || (isTaken(path) && isDirectory(path))) {
      throw new FileAccessException(path, FileAccessException.IS_A_DIRECTORY);
    } else if (kind == FileChange.Kind.APPEND && shell.isTyped() && isOnlyListed(path)) {
      throw unknown(path, "the content of the image's file " + resolve(path) + " is not simulated");
    }
    if (shell.isTyped()
        && !shell.context().mounts().isReadOnly(resolve(path))
        && !shell.context().identity().whoami().equals(Optional.of("root"))
        && !UnixPaths.isIn(resolve(path), "/tmp")) {
      shell.note(
          "files have no owner here, so a real container may not allow this user to write "
              + resolve(path));
    }
    change(kind, resolve(path), text);
  }

  /** Creates or truncates a file, and returns the function that appends to it. */
  Consumer<String> open(FileChange.Kind kind, String name) {
    String path = resolve(name);
    if (path.equals(NULL)) {
      return _ -> {};
    } else if (kind == FileChange.Kind.WRITE
        || !isTaken(name)
        || !files.isFile(path)
        || shell.context().mounts().isReadOnly(path)) {
      write(kind, name, "");
    }
    return text -> change(FileChange.Kind.APPEND, path, text);
  }

  public void makeDirectory(String path) {
    if (!isTaken(path)) {
      change(FileChange.Kind.WRITE, UnixPaths.asDirectory(resolve(path)), "");
    }
  }

  /** Removes a file or directory tree, except for mount points. */
  public void remove(String path) {
    String whole = resolve(path);
    List<String> entries = files.paths(whole);
    if (isOfImage(whole) || (entries.isEmpty() && lookUp(path) == Presence.UNKNOWN)) {
      // A layer cannot record the removal of a file that it does not have.
      ToolOptions.require(!shell.isBuild(), "removing a file of the base image");
      change(FileChange.Kind.DELETE, whole, "");
      removed.add(whole);
    }
    for (String entry : entries) {
      if (!shell.context().mounts().isMountPoint(entry)) {
        change(FileChange.Kind.DELETE, entry, "");
      }
    }
    // A directory without an entry of its own would vanish with its last file.
    if (!entries.isEmpty() && !shell.isOnMachine()) {
      makeDirectory(FileTrees.parent(whole));
    }
  }

  /** Returns this process's changes, oldest first. */
  List<FileChange> own() {
    return own;
  }
}
