package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Collects a script's output in chunks, one per write. */
final class ShellOutput {
  private static final int STREAMS = 2;
  private static final int MAX_KEPT_CHARACTERS = 1 << 25;

  /** A cluster runs hundreds of pods, and the whole log of one is sent as one piece. */
  private static final int MAX_LOG_CHARACTERS_IN_POD = 1 << 20;

  private final Shell shell;
  private final Deque<Printed> pieces = new ArrayDeque<>();
  private long printed;
  private long keptCharacters;
  private int captures;
  private Consumer<String> stdout = text -> show(text, false);
  private final Consumer<String> ownOutput = stdout;
  private Consumer<String> stderr = text -> show(text, true);

  private record FileSink(String path, Consumer<String> append) implements Consumer<String> {
    @Override
    public void accept(String text) {
      append.accept(text);
    }
  }

  ShellOutput(Shell shell) {
    this.shell = shell;
  }

  /** Returns the lines, oldest first, including unterminated ones. */
  List<Printed> lines() {
    var lines = new ArrayList<Printed>();
    var open = new StringBuilder[] {new StringBuilder(), new StringBuilder()};
    for (Printed piece : pieces) {
      StringBuilder line = open[piece.error() ? 1 : 0];
      int from = 0;
      for (int end = piece.text().indexOf('\n'); end >= 0; end = piece.text().indexOf('\n', from)) {
        line.append(piece.text(), from, end);
        lines.add(new Printed(piece.afterNanos(), line.toString(), piece.error()));
        line.setLength(0);
        from = end + 1;
      }
      line.append(piece.text(), from, piece.text().length());
    }
    for (int stream = 0; stream < STREAMS; stream++) {
      if (!open[stream].isEmpty()) {
        lines.add(new Printed(shell.nanos(), open[stream].toString(), stream == 1));
      }
    }
    return lines;
  }

  int openLines() {
    var open = new boolean[STREAMS];
    pieces.forEach(piece -> open[piece.error() ? 1 : 0] = !piece.text().endsWith("\n"));
    return (open[0] ? 1 : 0) + (open[1] ? 1 : 0);
  }

  /** Returns the number of chunks printed. */
  long count() {
    return printed;
  }

  /** Returns the retained chunks after the first {@code count}. */
  List<Printed> after(long count) {
    long skipped = Math.max(0, count - (printed - pieces.size()));
    return pieces.stream().skip(skipped).toList();
  }

  /** Runs a command with its standard output appended to {@code text}. */
  ControlFlow capture(StringBuilder text, Supplier<ControlFlow> command) {
    captures++;
    return shell
        .continuation()
        .then(
            with(text::append, stderr, command),
            flow -> {
              captures--;
              return flow;
            });
  }

  boolean isRedirected() {
    return !stdout.equals(ownOutput);
  }

  /** Returns whether standard output goes to the file with this absolute path. */
  boolean writesTo(String path) {
    return stdout instanceof FileSink file && file.path().equals(path);
  }

  /** Returns whether a pipe or a substitution receives the output. */
  boolean isCaptured() {
    return captures > 0;
  }

  /** Runs a command with redirections. Files are created before it starts. */
  ControlFlow redirect(
      List<Redirection> redirections, Expansion expansion, Supplier<ControlFlow> command) {
    if (redirections.isEmpty()) {
      return command.get();
    }
    Redirection first = redirections.getFirst();
    List<Redirection> others = redirections.subList(1, redirections.size());
    Supplier<ControlFlow> rest = () -> shell.guarded(() -> redirect(others, expansion, command));
    var word = new StringBuilder();
    return shell
        .continuation()
        .ifNext(
            expansion.expandWhole(first.file(), word::append),
            () -> redirect(first, word.toString(), rest));
  }

  private ControlFlow redirect(
      Redirection redirection, String word, Supplier<ControlFlow> command) {
    Function<Consumer<String>, ControlFlow> to =
        target ->
            redirection.ofErrors() ? with(stdout, target, command) : with(target, stderr, command);
    return switch (redirection.kind()) {
      case STDOUT -> to.apply(stdout);
      case STDERR -> to.apply(stderr);
      case FILE -> to.apply(worded("create", word, () -> open(FileChange.Kind.WRITE, word)));
      case FILE_APPENDED ->
          to.apply(worded("create", word, () -> open(FileChange.Kind.APPEND, word)));
      case INPUT ->
          shell
              .stdin()
              .piped(
                  Optional.of(
                      new StdinReader.Pipe(
                          worded("open", word, () -> input(word)), !word.startsWith("/dev/"))),
                  command);
      case HERE_DOCUMENT -> shell.stdin().piped(word, command);
      case HERE_STRING ->
          shell.isBash() || shell.toolset() == Toolset.UNKNOWN
              ? shell.stdin().piped(word, command)
              : shell.reject(
                  "only bash has <<<, and the real sh rejects the whole line; use echo and a pipe");
    };
  }

  /** A directory can be opened, and each program then fails in its own way. */
  private String input(String path) {
    ToolOptions.require(
        path.startsWith("/dev/") || !shell.tree().isDirectory(path), "input from a directory");
    return shell.tree().read(path);
  }

  /** Gives the error of a redirection the words of bash or of ash. */
  private <T> T worded(String action, String path, Supplier<T> access) {
    try {
      return access.get();
    } catch (FileAccessException denied) {
      String reason = denied.reason();
      if (reason.isEmpty()) {
        throw denied;
      } else if (shell.isBash()) {
        throw new FileAccessException(path, reason);
      } else if (reason.equals(FileAccessException.NO_SUCH_FILE)
          || reason.equals(FileAccessException.NOT_A_DIRECTORY)) {
        reason = action.equals("open") ? "no such file" : "nonexistent directory";
      }
      throw new FileAccessException("can't " + action + " " + path, reason);
    }
  }

  private Consumer<String> open(FileChange.Kind kind, String name) {
    return switch (name) {
      case "/dev/stdout" -> stdout;
      case "/dev/stderr" -> stderr;
      default -> new FileSink(shell.tree().resolve(name), shell.tree().open(kind, name));
    };
  }

  private ControlFlow with(
      Consumer<String> out, Consumer<String> err, Supplier<ControlFlow> command) {
    Consumer<String> outerOut = stdout;
    Consumer<String> outerErr = stderr;
    stdout = out;
    stderr = err;
    return shell
        .continuation()
        .then(
            command.get(),
            flow -> {
              stdout = outerOut;
              stderr = outerErr;
              return flow;
            });
  }

  /** Writes text to standard output or standard error, as currently redirected. */
  void print(String text, boolean error) {
    if (!text.isEmpty()) {
      (error ? stderr : stdout).accept(text);
    }
  }

  /** Writes to the standard error with which the script has started. */
  void printUnredirected(String text) {
    show(text, true);
  }

  private void show(String text, boolean error) {
    if (shell.line().isPresent()) {
      shell.line().get().show(text, error);
      return;
    }
    int limit =
        shell.assuming().rule().rotatesLog() ? MAX_LOG_CHARACTERS_IN_POD : MAX_KEPT_CHARACTERS;
    boolean cut = limit == MAX_LOG_CHARACTERS_IN_POD && text.length() > limit;
    pieces.add(
        new Printed(shell.nanos(), cut ? text.substring(text.length() - limit) : text, error));
    printed++;
    keptCharacters += pieces.getLast().text().length();
    while (pieces.size() > Shell.MAX_CHUNKS || (keptCharacters > limit && pieces.size() > 1)) {
      keptCharacters -= pieces.removeFirst().text().length();
    }
  }
}
