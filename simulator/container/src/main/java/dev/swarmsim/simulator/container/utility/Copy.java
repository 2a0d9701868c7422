package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code cp} and {@code mv}, and the part of {@code scp} that is the same. */
public final class Copy {
  private Copy() {}

  static int run(ProgramCall call, boolean move) {
    var options =
        new ToolOptions(
            call.arguments(),
            "f,force i v,verbose T,no-target-directory"
                + (move ? "" : " r,R,a,recursive,archive p"));
    List<String> operands = options.operands();
    if (operands.size() < 2) {
      return call.fail("missing file operand");
    }
    FileTree files = call.files();
    String target = operands.getLast();
    if (operands.size() > 2 && options.has("T")) {
      return call.fail("extra operand '%s'".formatted(operands.get(2)));
    } else if (operands.size() > 2 && !files.isDirectory(target)) {
      return call.fail("target '%s': Not a directory".formatted(target));
    }
    return FileUtilities.each(
        call,
        operands.subList(0, operands.size() - 1),
        source -> {
          String to = options.has("T") ? target : destination(files, source, target);
          // If both have the same content, the answer to the question changes nothing.
          boolean isSame = !move && files.isFile(to) && files.text(to).equals(files.text(source));
          ToolOptions.require(
              !options.has("i") || !files.exists(to) || isSame, "the question of -i");
          ToolOptions.require(
              !options.has("v") || move || !files.isDirectory(source), "-v for a directory");
          SortedMap<String, String> entries = read(files, source, move || options.has("r"), move);
          FileUtilities.check(
              !UnixPaths.isIn(files.resolve(to), files.resolve(source)),
              "copy",
              source,
              "it would be put into itself");
          FileUtilities.check(
              !move || !files.isDirectory(to) || files.names(to).isEmpty(),
              "move to",
              to,
              "Directory not empty");
          write(files, to, entries);
          if (move) {
            files.remove(source);
          }
          call.print(
              options.has("v")
                  ? "%s'%s' -> '%s'\n".formatted(move ? "renamed " : "", source, to)
                  : "");
        });
  }

  /** Returns the path of a copy. An existing directory as target receives it. */
  public static String destination(FileTree files, String source, String target) {
    String name = source.replaceFirst("/+$", "").replaceFirst(".*/", "");
    return files.isDirectory(target) ? target.replaceFirst("/*$", "/") + name : target;
  }

  /**
   * Reads a file or a directory tree.
   *
   * @return the contents by the rest of their paths, which is empty for a file
   */
  public static SortedMap<String, String> read(FileTree files, String source, boolean recursive) {
    return read(files, source, recursive, false);
  }

  private static SortedMap<String, String> read(
      FileTree files, String source, boolean recursive, boolean move) {
    FileUtilities.requireFound(files.exists(source), "stat", source);
    var entries = new TreeMap<String, String>();
    if (files.isDirectory(source)) {
      if (!recursive) {
        throw new FileAccessException("-r not specified; omitting directory '" + source + "'");
      }
      entries.put("/", "");
    }
    int length = files.resolve(source).replaceFirst("/$", "").length();
    (move ? files.moving(source) : files.snapshot(source))
        .forEach((path, content) -> entries.put(path.substring(length), content));
    return entries;
  }

  /** Writes the result of {@link #read} to a path. */
  public static void write(FileTree files, String to, SortedMap<String, String> entries) {
    FileUtilities.requireFound(files.isDirectory(to + "/.."), "create", to);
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
