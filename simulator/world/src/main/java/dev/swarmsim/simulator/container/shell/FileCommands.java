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

  Flow cat(List<String> names, Output output) {
    if (names.isEmpty() || names.equals(List.of("-"))) {
      shell.print("", output);
      return shell.typed().each(line -> shell.print(line + "\n", output.further()));
    }
    boolean all = true;
    var whole = new StringBuilder();
    for (String name : names) {
      Optional<String> text = shell.tree().text(name);
      all &= text.isPresent();
      whole.append(text.orElse(""));
      if (text.isEmpty()) {
        complain("cat: can't open '%s': No such file or directory".formatted(name));
      }
    }
    shell.print(whole.toString(), output);
    return shell.ended(all ? 0 : 1);
  }

  /**
   * Prints an error, except in a main process, whose image may have files that are not simulated.
   */
  private void complain(String text) {
    if (shell.around().whole()) {
      shell.outputs().print(text + "\n", Output.Kind.STDERR, "");
    }
  }

  /** Lists names only, one per line. */
  Flow ls(List<String> words, Output output) {
    if (words.stream().anyMatch(word -> word.startsWith("-") && !word.equals("-1"))) {
      return Flow.UNKNOWN;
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
        complain("ls: %s: No such file or directory".formatted(path));
      }
    }
    shell.print(listed.toString(), output);
    return shell.ended(all ? 0 : 1);
  }

  /** Creates missing paths. A directory is modelled as an empty file. */
  Flow make(List<String> words) {
    for (String path : paths(words)) {
      if (!shell.tree().exists(path)) {
        shell.tree().put(path, "");
      }
    }
    return shell.ended(0);
  }

  Flow remove(List<String> words) {
    paths(words).forEach(shell.tree()::remove);
    return shell.ended(0);
  }

  private static List<String> paths(List<String> words) {
    return words.stream().filter(word -> !word.startsWith("-")).toList();
  }
}
