package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/** The small utilities that read, create and remove files. */
final class FileUtilities {
  private FileUtilities() {}

  static int cat(ProgramCall call) {
    return Operands.read(
        call,
        call.options("").operands(),
        call.wording("%s", "can't open '%s'"),
        call.wording("%s", "read error") + ": Is a directory",
        (_, text) -> call.print(text));
  }

  static int tee(ProgramCall call) {
    ToolOptions options = call.options("a,append");
    String text = call.input();
    var kind = options.has("a") ? FileChange.Kind.APPEND : FileChange.Kind.WRITE;
    call.print(text);
    return Operands.each(
        call,
        options.operands(),
        "%s",
        path -> {
          if (path.matches("/dev/std(out|err)")) {
            (path.endsWith("out")
                    ? (Consumer<String>) call::print
                    : (Consumer<String>) call::printError)
                .accept(text);
          } else {
            call.files().write(kind, path, text);
          }
        });
  }

  static int touch(ProgramCall call) {
    List<String> paths = call.options("").operands();
    if (paths.isEmpty()) {
      return call.misused("missing file operand");
    }
    FileTree files = call.files();
    return Operands.each(
        call,
        paths,
        call.wording("cannot touch '%s'", "%s"),
        path -> {
          if (files.isTaken(path) && files.isDirectory(path)) {
            files.modifiedNanos(path, call.nowNanos());
          } else {
            if (path.endsWith("/")) {
              Operands.attempt(
                  call.wording("setting times of '%s'", "%s"),
                  path,
                  () -> {
                    ToolOptions.require(call.isGnu(), "a new file whose name ends with a slash");
                    files.require(path);
                  });
            }
            files.write(FileChange.Kind.APPEND, path, "");
          }
        });
  }

  static int mkdir(ProgramCall call) {
    ToolOptions options = call.options("p,parents v,verbose m,mode=");
    ToolOptions.require(
        options.text("m").orElse("0").matches("[0-7]{1,4}"), "a mode that is no number");
    if (options.operands().isEmpty()) {
      return call.misused("missing operand");
    } else if (options.has("m") && call.isTyped()) {
      call.note("-m changes nothing, because files have no mode here");
    }
    return Operands.each(
        call,
        options.operands(),
        "%s",
        path -> {
          for (int slash = path.indexOf('/', 1);
              options.has("p") && slash > 0 && slash < path.length() - 1;
              slash = path.indexOf('/', slash + 1)) {
            makeDirectory(call, options, path.substring(0, slash + (call.isGnu() ? 0 : 1)), false);
          }
          makeDirectory(call, options, path, true);
        });
  }

  private static void makeDirectory(
      ProgramCall call, ToolOptions options, String path, boolean last) {
    FileTree files = call.files();
    String plain = files.resolve(path);
    Operands.attempt(
        call.wording("cannot create directory ‘%s’", "can't create directory '%s'"),
        path,
        () -> {
          if (!files.isTaken(plain)) {
            files.requireParent(path);
            files.makeDirectory(path);
            call.print(
                options.has("v")
                    ? call.wording("mkdir: created directory '%s'\n", "created directory: '%s'\n")
                        .formatted(path)
                    : "");
          } else if (!options.has("p") || files.isFile(plain)) {
            throw new FileAccessException(
                path, last ? "File exists" : FileAccessException.NOT_A_DIRECTORY);
          }
        });
  }

  /** Creates a directory and its parents, each with an entry of its own. */
  static void makeDirectories(FileTree files, String path) {
    var missing = new ArrayDeque<String>();
    String next = files.resolve(path);
    for (; !files.isTaken(next); next = files.resolve(next + "/..")) {
      missing.push(next);
    }
    files.requireDirectory(next);
    missing.forEach(files::makeDirectory);
  }

  static int mktemp(ProgramCall call) {
    ToolOptions options = call.options("d");
    options.operands(0, 0);
    String path =
        call.wording("/tmp/tmp.%010d", "/tmp/tmp.%06d")
            .formatted(call.files().knownNames("/tmp").size());
    while (call.files().isTaken(path)) {
      path += "x";
    }
    if (options.has("d")) {
      call.files().makeDirectory(path);
    } else {
      call.files().write(FileChange.Kind.WRITE, path, "");
    }
    call.print(path + "\n");
    return 0;
  }

  static int remove(ProgramCall call) {
    ToolOptions options = call.options("r,R,recursive f,force v,verbose");
    if (options.operands().isEmpty() && !options.has("f")) {
      return call.misused("missing operand");
    }
    return Operands.each(
        call,
        options.operands(),
        call.wording("cannot remove '%s'", "can't remove '%s'"),
        path -> remove(call, options, path));
  }

  private static void remove(ProgramCall call, ToolOptions options, String path) {
    FileTree files = call.files();
    if (options.has("f") && !files.isTaken(path)) {
      ToolOptions.require(call.isGnu() || !files.isBehindFile(path), "a path through a file");
      // Whether or not the image has it, it is gone afterwards.
      if (files.lookUp(path) == FileTree.Presence.UNKNOWN) {
        files.remove(path);
      }
      return;
    }
    Operands.attempt(
        call.wording(
            "cannot remove '%s'",
            files.isBehindFile(path) ? "can't stat '%s'" : "can't remove '%s'"),
        path,
        () -> files.require(path));
    boolean directory = files.isDirectory(path);
    Operands.check(
        options.has("r") || !directory,
        call.wording("cannot remove '%s': Is a directory", "'%s' is a directory")
            .formatted(call.isGnu() ? path : path.replaceFirst("(?<=.)/$", "")));
    ToolOptions.require(!("/" + path).matches(".*/\\.\\.?/*|/+"), "removing '.', '..' or '/'");
    ToolOptions.require(!options.has("v") || !directory, "-v for a directory");
    files.remove(path);
    call.print(options.has("v") ? "removed '" + path + "'\n" : "");
  }

  /** Runs {@code chmod} or {@code chown}, which runbooks need before they use a file. */
  static int changeAttributes(ProgramCall call) {
    List<String> operands = call.options("R").operands(2, Integer.MAX_VALUE);
    call.note(call.name() + " changes nothing, because files have no owner and no mode here");
    return Operands.each(
        call,
        operands.subList(1, operands.size()),
        call.wording("cannot access '%s'", "%s"),
        call.files()::require);
  }
}
