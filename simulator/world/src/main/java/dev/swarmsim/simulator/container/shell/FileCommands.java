package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;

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
    for (String name : expand(names)) {
      Optional<String> text = shell.tree().text(name);
      all &= text.isPresent();
      whole.append(text.orElse(""));
      if (text.isEmpty()) {
        printError(name, "cat: can't open '%s': No such file or directory".formatted(name));
      }
    }
    shell.print(whole.toString(), output);
    return shell.ended(all ? 0 : 1);
  }

  /** Reports a missing file, unless the image may have it. */
  private void printError(String path, String text) {
    if (shell.tree().isKnown(path)) {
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
    for (String path : paths.isEmpty() ? List.of(".") : paths) {
      List<String> names = shell.tree().isFile(path) ? List.of(path) : shell.tree().list(path);
      names.forEach(name -> listed.append(name).append('\n'));
      if (!shell.tree().exists(path)) {
        all = false;
        printError(path, "ls: %s: No such file or directory".formatted(path));
      }
    }
    shell.print(listed.toString(), output);
    return shell.ended(all ? 0 : 1);
  }

  ControlFlow mkdir(List<String> words) {
    paths(words).forEach(shell.tree()::makeDirectory);
    return shell.ended(0);
  }

  ControlFlow touch(List<String> words) {
    paths(words).forEach(shell.tree()::touch);
    return shell.ended(0);
  }

  ControlFlow remove(List<String> words) {
    paths(words).forEach(shell.tree()::remove);
    return shell.ended(0);
  }

  private List<String> paths(List<String> words) {
    return expand(words.stream().filter(word -> !word.startsWith("-")).toList());
  }

  private List<String> expand(List<String> paths) {
    return paths.stream().flatMap(path -> matches(path).stream()).toList();
  }

  /** Expands one {@code *} in the last element of a path. A pattern without matches is kept. */
  private List<String> matches(String path) {
    int name = path.lastIndexOf('/') + 1;
    int star = path.indexOf('*', name);
    if (star < 0) {
      return List.of(path);
    }
    String directory = path.substring(0, name);
    List<String> found =
        shell.tree().list(directory).stream()
            .map(entry -> directory + entry)
            .filter(entry -> entry.startsWith(path.substring(0, star)))
            .filter(entry -> entry.substring(star).endsWith(path.substring(star + 1)))
            .toList();
    return found.isEmpty() ? List.of(path) : found;
  }
}
