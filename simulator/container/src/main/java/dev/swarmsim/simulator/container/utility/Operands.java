package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Loops over a utility's operands, and words file errors as the real utility does. */
final class Operands {
  private Operands() {}

  /**
   * Works on each operand. One that fails does not stop the others, and makes the status 1.
   *
   * @param form what precedes the reason of an error, with {@code %s} for the operand
   */
  static int each(ProgramCall call, List<String> operands, String form, Consumer<String> work) {
    int status = 0;
    for (String operand : operands) {
      try {
        attempt(form, operand, () -> work.accept(operand));
      } catch (FileAccessException denied) {
        status = call.fail(denied.getMessage());
      }
    }
    return status;
  }

  /** Runs an action, and puts the utility's wording in front of a bare file error. */
  static void attempt(String form, String path, Runnable action) {
    try {
      action.run();
    } catch (FileAccessException denied) {
      throw denied.reason().isEmpty()
          ? denied
          : new FileAccessException(form.formatted(path) + ": " + denied.reason());
    }
  }

  /** Throws an error with this message unless a condition holds. */
  static void check(boolean holds, String message) {
    if (!holds) {
      throw new FileAccessException(message);
    }
  }

  /**
   * Reads each file, or else standard input, and passes on its name and content.
   *
   * @param form as for {@link #each}
   * @param ofDirectory the whole error for a directory, with {@code %s} for its name. If it is
   *     empty, a directory is read as an empty file, as most programs of BusyBox do
   */
  static int read(
      ProgramCall call,
      List<String> files,
      String form,
      String ofDirectory,
      BiConsumer<String, String> reader) {
    int status = 0;
    for (String path : files.isEmpty() ? List.of("-") : files) {
      // Coreutils quote a name that a shell would not read as it is.
      boolean quotes =
          call.isGnu()
              && !form.contains("'%s'")
              && !call.name().matches("grep|sed")
              && !path.matches("[\\w./,+@%-]+");
      status |=
          each(
              call,
              List.of(quotes ? "'" + path + "'" : path),
              form,
              _ -> {
                boolean directory = isDirectory(call, path);
                check(!directory || ofDirectory.isEmpty(), ofDirectory.formatted(path));
                reader.accept(path, directory ? "" : call.read(path));
              });
    }
    return status;
  }

  /** Like {@link #read}, for the usual errors of a filter. */
  static int read(ProgramCall call, List<String> files, BiConsumer<String, String> reader) {
    return read(call, files, "%s", call.wording("%s: Is a directory", ""), reader);
  }

  static boolean isDirectory(ProgramCall call, String path) {
    return !path.equals("-") && !path.startsWith("/dev/") && call.files().isDirectory(path);
  }

  /** Joins a directory and a name, as GNU's utilities show it. */
  static String join(String directory, String name) {
    return directory.endsWith("/") ? directory + name : directory + "/" + name;
  }

  static String baseName(String path) {
    return path.replaceFirst("(?<=.)/+$", "").replaceFirst("(?s).*/(?=.)", "");
  }
}
