package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.UnixPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One process's view of the files: the initial contents, its own changes, and those of other
 * processes over time. Relative paths start at the working directory.
 */
public final class FileTree {
  /** Characters that one process may write, beyond twice the files that it starts with. */
  private static final long MAX_WRITTEN = 1 << 26;

  /** The directories whose content depends on the image. */
  private static final String OF_LINUX =
      "/((bin|dev|etc|home|lib|lib64|media|mnt|opt|proc|root|run|sbin|srv|sys|usr|var)(/.*)?|tmp)?";

  /** Directories that {@code ls /} shows, although the model has no file in them. */
  private static final List<String> IN_EVERY_IMAGE =
      List.of(
          "/bin", "/dev", "/etc", "/home", "/lib", "/proc", "/root", "/sys", "/tmp", "/usr",
          "/var");

  private final Shell shell;
  private final ProcessContext context;
  private FileStore files;
  private final List<FileChange> own = new ArrayList<>();
  private int taken;
  private long room;

  FileTree(Shell shell, ProcessContext context, FileStore files) {
    this.shell = shell;
    this.context = context;
    this.room = MAX_WRITTEN + 2 * context.files().values().stream().mapToLong(String::length).sum();
    this.files = files;
  }

  /** Continues with the files of another machine. */
  void files(FileStore other) {
    files = other;
  }

  /** Applies the changes of other processes up to the given time. */
  void advanceTo(long nowNanos) {
    List<FileChange> foreign = context.changes();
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

  void changeDirectory(String path) {
    shell.scope().state().directory(resolve(path));
  }

  /** Makes a change, or fails with a message that begins with {@code error}. */
  private void change(FileChange.Kind kind, String path, String text, String error) {
    if (context.mounts().isReadOnly(path)) {
      throw new FileAccessException(error + ": Read-only file system");
    }
    room -= text.length();
    if (room < 0) {
      throw new WorkLimit.ExceededException();
    }
    var change = new FileChange(shell.clock().nowNanos(), kind, path, text);
    files.apply(change);
    if (!shell.isOnMachine()) {
      own.add(change);
    }
  }

  /** Writes or appends to a file. On a machine, its directory must exist. */
  public void write(FileChange.Kind kind, String path, String text) {
    if (path.startsWith("/dev/tcp/")) {
      shell.assuming().note("/dev/tcp");
    }
    if (!path.equals("/dev/null")) {
      if (shell.isOnMachine()) {
        requirePlaceFor(path);
      }
      change(kind, resolve(path), text, "sh: can't create " + path);
    }
  }

  private void requirePlaceFor(String path) {
    if (isDirectory(path)) {
      throw new FileAccessException(path + ": Is a directory");
    } else if (path.isEmpty() || path.endsWith("/") || !isDirectory(path + "/..")) {
      throw new FileAccessException(path + ": No such file or directory");
    }
  }

  /** Returns the text of a file that is redirected to standard input. */
  String input(String path) {
    if (path.equals("/dev/null")) {
      return "";
    } else if (path.startsWith("/dev/") || !isKnown(path)) {
      throw new IllegalArgumentException("input from " + path + " is not supported");
    }
    return shell
        .work()
        .counted(
            text(path)
                .orElseThrow(() ->
                    new FileAccessException(
                        "%s: %s: No such file or directory".formatted(shell.name(), path))));
  }

  /** Creates or truncates a file, and returns the function that appends to it. */
  Consumer<String> open(FileChange.Kind kind, String name) {
    String path = resolve(name);
    if (path.equals("/dev/null")) {
      return text -> {};
    } else if (kind == FileChange.Kind.WRITE
        || !isFile(path)
        || context.mounts().isReadOnly(path)) {
      write(kind, name, "");
    }
    return text -> write(FileChange.Kind.APPEND, path, text);
  }

  /** Copies or moves a file or directory tree. An existing directory as target receives it. */
  void copy(String source, String target, boolean move) {
    String from = resolve(source);
    boolean into = (isDirectory(target) || target.endsWith("/")) && !("/" + source).endsWith("/.");
    String to = resolve(into ? target + from.substring(from.lastIndexOf('/')) : target);
    String error = (move ? "mv" : "cp") + ": can't create '" + target + "'";
    if (UnixPaths.asDirectory(to).startsWith(UnixPaths.asDirectory(from))) {
      throw new FileAccessException(error + ": Invalid argument");
    }
    files
        .snapshot(from)
        .forEach((path, text) ->
            change(
                FileChange.Kind.WRITE,
                shell.work().counted(to + path.substring(from.length())).replace("//", "/"),
                move ? text : shell.work().counted(text),
                error));
    if (move) {
      remove(source);
    }
  }

  void touch(String path) {
    if (!isDirectory(path)) {
      change(FileChange.Kind.APPEND, resolve(path), "", "touch: " + path);
    }
  }

  public void makeDirectory(String path) {
    if (!exists(path)) {
      change(
          FileChange.Kind.WRITE,
          UnixPaths.asDirectory(resolve(path)),
          "",
          "mkdir: can't create directory '" + path + "'");
    }
  }

  /** Removes a file or directory tree, except for mount points. */
  public void remove(String path) {
    for (String entry : files.paths(resolve(path))) {
      if (!context.mounts().isMountPoint(entry)) {
        change(FileChange.Kind.DELETE, entry, "", "rm: can't remove '" + path + "'");
      }
    }
  }

  public Optional<String> text(String path) {
    Optional<String> text = files.text(resolve(path));
    text.ifPresent(content -> shell.assuming().readFile(resolve(path), content));
    return text;
  }

  public boolean exists(String path) {
    return !path.isEmpty() && (resolve(path).equals(directory()) || wasCreated(path));
  }

  public boolean isFile(String path) {
    return files.isFile(resolve(path));
  }

  public boolean isDirectory(String path) {
    return exists(path) && !isFile(path);
  }

  /**
   * Returns whether the model decides if a path exists, rather than the image, which is unknown.
   */
  boolean isKnown(String path) {
    if (shell.assuming().succeeds()) {
      boolean known = exists(path) || shell.assuming().knowsMissing(resolve(path));
      if (!known) {
        shell.assuming().note("the file " + path);
      }
      return known;
    }
    return context.fullySimulated() || exists(path) || context.mounts().isMounted(resolve(path));
  }

  /** Stops a script that tests a file which its image or an assumed program may have. */
  void requireKnown(String path) {
    if (shell.assuming().succeeds() && !isKnown(path)) {
      throw new IllegalArgumentException(path);
    }
  }

  /** Returns whether a path has an entry of its own or content. */
  boolean wasCreated(String path) {
    return files.has(resolve(path));
  }

  /** Returns whether the parent of a path is missing, and neither image nor host may have it. */
  boolean lacksParent(String path) {
    String parent = UnixPaths.resolve(resolve(path), "..");
    boolean decided =
        context.mounts().isMounted(parent)
            ? context.mounts().startsEmpty(parent)
            : context.fullySimulated()
                && !parent.matches(OF_LINUX)
                && !(context.directory() + "/").startsWith(parent + "/");
    return decided && !isDirectory(parent);
  }

  /** Returns the sorted names in a directory, without hidden ones. */
  List<String> list(String path) {
    return names(path).stream().filter(name -> !name.startsWith(".")).toList();
  }

  /** Returns the sorted names in a directory. */
  public List<String> names(String path) {
    String prefix = UnixPaths.asDirectory(resolve(path));
    boolean ofImage = prefix.equals("/") && !shell.assuming().rule().knowsFile().test("/bin");
    List<String> entries = files.paths(prefix);
    shell.work().countEntries(entries.size());
    return Stream.concat(entries.stream(), ofImage ? IN_EVERY_IMAGE.stream() : Stream.empty())
        .map(entry -> entry.substring(prefix.length()).split("/", 2)[0])
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the entries at or below a path, by their absolute paths; see {@link FileStore}. */
  public SortedMap<String, String> snapshot(String path) {
    SortedMap<String, String> entries = files.snapshot(resolve(path));
    entries.forEach((entry, text) -> shell.work().counted(entry + text));
    return entries;
  }

  /** Like {@link #snapshot(String)}, for entries that are about to be moved. */
  public SortedMap<String, String> moving(String path) {
    SortedMap<String, String> entries = files.moving(resolve(path));
    entries.forEach((entry, text) -> shell.work().counted(entry + text));
    return entries;
  }

  Map<String, String> snapshot() {
    return files.snapshot("/");
  }

  /** Returns this process's changes, oldest first. */
  List<FileChange> own() {
    return own;
  }
}
