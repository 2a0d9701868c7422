package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code cp} and {@code mv}, and the copying that {@code scp} shares with them. */
public final class Copy {
  private final ProgramCall call;
  private final FileTree files;
  private final ToolOptions options;
  private final boolean move;

  private Copy(ProgramCall call, boolean move) {
    this.call = call;
    this.files = call.files();
    this.move = move;
    this.options =
        call.options(
            "f,force i v,verbose T,no-target-directory"
                + (move ? "" : " r,R,recursive a,archive p"));
  }

  static int run(ProgramCall call, boolean move) {
    return new Copy(call, move).run();
  }

  private int run() {
    List<String> operands = options.operands();
    if (operands.size() < 2) {
      return call.misused(
          operands.isEmpty()
              ? "missing file operand"
              : "missing destination file operand after '" + operands.getFirst() + "'");
    }
    String target = operands.getLast();
    List<String> sources = operands.subList(0, operands.size() - 1);
    ToolOptions.require(
        sources.stream().map(Operands::baseName).distinct().count() == sources.size(),
        "two sources of the same name");
    if (!call.isGnu()) {
      // BusyBox has its own reactions to the cases below, and with -v reports a failure as done.
      boolean ofDirectory = sources.stream().anyMatch(source -> isDirectory(files, source));
      ToolOptions.require(
          sources.stream().noneMatch(files::isBehindFile)
              && !files.isBehindFile(target + (ofDirectory ? "/" : "")),
          "a path through a file");
      ToolOptions.require(
          !target.endsWith("/") || files.isTaken(target) || !sources.getFirst().endsWith("/"),
          "two names that end with a slash");
      ToolOptions.require(!options.has("T") || !isDirectory(files, target), "-T with a directory");
      ToolOptions.require(
          !options.has("v")
              || (sources.stream().allMatch(files::exists)
                  && files.isTaken(FileTrees.parent(files.resolve(target)))),
          "-v for a missing file");
    }
    if (operands.size() > 2 && options.has("T")) {
      return call.misused("extra operand '" + operands.get(2) + "'");
    } else if (operands.size() > 2 && !isDirectory(files, target)) {
      ToolOptions.require(call.isGnu(), "several sources for a target that is no directory");
      return Operands.each(call, List.of(target), "target '%s'", files::requireDirectory);
    }
    return Operands.each(
        call,
        sources,
        "%s",
        source -> {
          String to = options.has("T") ? target : destination(files, source, target);
          // BusyBox cuts a final slash off when it takes the name for a directory.
          copy(
              call.isGnu() || to.equals(target) ? source : source.replaceFirst("(?<=.)/+$", ""),
              to);
        });
  }

  private void copy(String source, String to) {
    String renames = "can't rename '%s'";
    Operands.attempt(
        call.wording("cannot stat '%s'", move ? renames : "can't stat '%s'"),
        source,
        () -> files.require(source));
    boolean directory = files.isDirectory(source);
    ToolOptions.require(
        call.isGnu() || !directory || !files.resolve(to).equals(files.resolve(source)),
        "putting " + source + " into itself");
    ToolOptions.require(!files.isBehindFile(to), "a path through a file");
    Operands.check(
        !directory || move || options.has("r") || options.has("a"),
        call.wording("-r not specified; omitting directory '%s'", "omitting directory '%s'")
            .formatted(
                call.isGnu() || options.has("T") ? source : source.replaceFirst("(?<=.)/+$", "")));
    requireRoom(source, to, directory);
    ToolOptions.require(!options.has("v") || move || !directory, "-v for a directory");
    SortedMap<String, String> entries = read(files, source, true, move);
    var times = new TreeMap<String, Long>();
    if (move || options.has("p") || options.has("a")) {
      entries.keySet().forEach(path -> times.put(to + path, files.modifiedNanos(source + path)));
    }
    String creates = directory ? "cannot create directory '%s'" : "cannot create regular file '%s'";
    if (move) {
      Operands.attempt(
          call.wording("cannot move '%%s' to '%s'".formatted(to.replace("%", "%%")), renames),
          source,
          () -> write(files, to, entries));
      files.remove(source);
    } else {
      Operands.attempt(
          call.wording(creates, directory ? "can't create directory '%s'" : "can't create '%s'"),
          to,
          () -> write(files, to, entries));
    }
    times.forEach(files::modifiedNanos);
    call.print(
        options.has("v")
            ? "%s'%s' -> '%s'\n".formatted(move && call.isGnu() ? "renamed " : "", source, to)
            : "");
  }

  /** Checks what is at the target. The rare conflicts have many wordings, and are left out. */
  private void requireRoom(String source, String to, boolean directory) {
    boolean same = files.resolve(to).equals(files.resolve(source));
    Operands.check(
        !same || (move && !call.isGnu()), "'%s' and '%s' are the same file".formatted(source, to));
    ToolOptions.require(
        !UnixPaths.isIn(files.resolve(to), files.resolve(source)),
        "putting " + source + " into itself");
    if (!files.isTaken(to)) {
      ToolOptions.require(directory || !to.endsWith("/"), "a file as the directory " + to);
      return;
    }
    if (directory != files.isDirectory(to)) {
      ToolOptions.require(call.isGnu(), "a file and a directory with the name " + to);
      throw new FileAccessException(
          directory
              ? "cannot overwrite non-directory '%s' with directory '%s'".formatted(to, source)
              : "cannot overwrite directory '%s' with non-directory".formatted(to));
    }
    // If both have the same content, the answer to the question changes nothing.
    ToolOptions.require(
        !options.has("i") || (!move && !directory && files.text(to).equals(files.text(source))),
        "the question of -i");
    Operands.check(
        !move || !directory || files.names(to).isEmpty(),
        call.wording("cannot move '%s' to '%s'", "can't rename '%s'").formatted(source, to)
            + ": Directory not empty");
  }

  private static boolean isDirectory(FileTree files, String path) {
    return files.isTaken(path) && files.isDirectory(path);
  }

  /** Returns the path of a copy. If the target is a directory, the copy goes inside it. */
  public static String destination(FileTree files, String source, String target) {
    return isDirectory(files, target) ? Operands.join(target, Operands.baseName(source)) : target;
  }

  /**
   * Reads a file or a directory tree.
   *
   * @return the contents by their paths relative to the source; the path is empty for a single file
   */
  public static SortedMap<String, String> read(FileTree files, String source, boolean recursive) {
    return read(files, source, recursive, false);
  }

  private static SortedMap<String, String> read(
      FileTree files, String source, boolean recursive, boolean move) {
    files.require(source);
    var entries = new TreeMap<String, String>();
    if (files.isDirectory(source)) {
      Operands.check(recursive, source + ": not a regular file");
      entries.put("/", "");
    }
    int length = files.resolve(source).replaceFirst("/$", "").length();
    (move ? files.moving(source) : files.snapshot(source))
        .forEach((path, content) -> entries.put(path.substring(length), content));
    return entries;
  }

  /** Writes the result of {@link #read} to a path. */
  public static void write(FileTree files, String to, SortedMap<String, String> entries) {
    files.requireParent(to);
    entries.forEach((path, content) -> {
      if (!path.isEmpty()) {
        FileUtilities.makeDirectories(files, to + path.substring(0, path.lastIndexOf('/')));
      }
      if (!path.endsWith("/")) {
        files.write(FileChange.Kind.WRITE, to + path, content);
      }
    });
  }
}
