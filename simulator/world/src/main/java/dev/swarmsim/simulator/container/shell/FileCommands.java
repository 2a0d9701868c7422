package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** The file commands: {@code cat ls mkdir rm touch}. */
final class FileCommands {
  private final Shell shell;

  FileCommands(Shell shell) {
    this.shell = shell;
  }

  ControlFlow cat(List<String> names, OutputTarget output) {
    if (names.isEmpty() || names.equals(List.of("-"))) {
      shell.print("", output);
      return shell.stdin().each(line -> shell.print(line + "\n", output.further()));
    }
    boolean all = true;
    var whole = new StringBuilder();
    for (String name : names) {
      Optional<String> text = shell.tree().text(name);
      all &= text.isPresent();
      whole.append(text.orElse(""));
      if (text.isEmpty()) {
        printError("cat: can't open '%s': No such file or directory".formatted(name));
      }
    }
    shell.print(whole.toString(), output);
    return shell.ended(all ? 0 : 1);
  }

  /**
   * Prints an error, except in a main process, whose image may have files that are not simulated.
   */
  private void printError(String text) {
    if (shell.context().fullySimulated()) {
      shell.outputs().print(text + "\n", OutputTarget.Kind.STDERR, "");
    }
  }

  /** Lists names only, one per line. */
  ControlFlow ls(List<String> words, OutputTarget output) {
    if (words.stream().anyMatch(word -> word.startsWith("-") && !word.equals("-1"))) {
      return ControlFlow.UNKNOWN;
    }
    List<String> paths = paths(words);
    boolean all = true;
    var listed = new StringBuilder();
    for (String path : paths.isEmpty() ? List.of("/") : paths) {
      var names = new TreeSet<String>();
      String directory = path.endsWith("/") ? path : path + "/";
      for (String file : shell.tree().in(path).keySet()) {
        names.add(
            file.equals(path) ? path : file.substring(directory.length()).replaceFirst("/.*", ""));
      }
      names.remove("");
      names.forEach(name -> listed.append(name).append('\n'));
      all &= !names.isEmpty();
      if (names.isEmpty()) {
        printError("ls: %s: No such file or directory".formatted(path));
      }
    }
    shell.print(listed.toString(), output);
    return shell.ended(all ? 0 : 1);
  }

  /** Creates missing paths. A directory is modelled as an empty file. */
  ControlFlow make(List<String> words) {
    for (String path : paths(words)) {
      if (!shell.tree().exists(path)) {
        shell.tree().put(path, "");
      }
    }
    return shell.ended(0);
  }

  ControlFlow remove(List<String> words) {
    paths(words).forEach(shell.tree()::remove);
    return shell.ended(0);
  }

  private static List<String> paths(List<String> words) {
    return words.stream().filter(word -> !word.startsWith("-")).toList();
  }
}
