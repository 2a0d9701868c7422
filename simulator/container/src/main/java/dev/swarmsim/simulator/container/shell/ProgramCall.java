package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.archive.FileContent;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** One run of a {@link MachineProgram}: its arguments, streams, files and time. */
public final class ProgramCall {
  static final String NO_INPUT =
      "a command cannot read from the terminal; give it a file, a pipe or a here-document (<<EOF)";

  /**
   * The time in which a real client starts. Controllers react to the previous command meanwhile,
   * and no loop can stop the clock.
   */
  private static final long START_NANOS = 100_000_000;

  /** Delay of the note that explains why a pipe shows nothing. */
  private static final long SILENT_PIPE_NANOS = 5_000_000_000L;

  private final Shell shell;
  private final ShellLine line;
  private final List<String> words;
  private final CompletableFuture<Integer> ended = new CompletableFuture<>();
  private Runnable interrupt = () -> {};
  private boolean hasPrinted;

  private ProgramCall(Shell shell, ShellLine line, List<String> words) {
    this.shell = shell;
    this.line = line;
    this.words = words;
  }

  /** Runs a program as the current command of a shell. */
  static ControlFlow run(MachineProgram program, Shell shell, ShellLine line, List<String> words) {
    var call = new ProgramCall(shell, line, words);
    var _ =
        CompletableFuture.completedFuture(call)
            .thenCompose(program::start)
            .whenComplete((code, failure) -> {
              if (failure == null) {
                call.ended.complete(code);
              } else {
                call.ended.completeExceptionally(failure);
              }
            });
    return shell.continuation().ifNext(line.await(call.ended, call::stop), call::finish);
  }

  private void stop() {
    interrupt.run();
    ended.complete(ShellLine.INTERRUPTED);
  }

  private ControlFlow finish() {
    Throwable failure = ended.handle((code, thrown) -> thrown).join();
    while (failure instanceof CompletionException && failure.getCause() != null) {
      failure = failure.getCause();
    }
    return switch (failure) {
      case null -> shell.ended(ended.join());
      case ShellLine.RefusedException refused -> ControlFlow.UNKNOWN;
      case WorkLimit.ExceededException exceeded -> throw exceeded;
      case IllegalArgumentException unsupported ->
          line.refuse(name() + ": " + unsupported.getMessage());
      case FileAccessException denied ->
          shell.fail(new FileAccessException(name() + ": " + denied.getMessage()));
      case Throwable bug -> throw new IllegalStateException(bug);
    };
  }

  public String name() {
    return words.getFirst();
  }

  public List<String> arguments() {
    return words.subList(1, words.size());
  }

  public ShellMachine machine() {
    return line.machine();
  }

  public FileTree files() {
    return shell.tree();
  }

  /** Returns the files of another machine, from the directory of a shell there. */
  public FileTree filesOf(ShellMachine other, ShellState state) {
    return line.filesOf(other, state);
  }

  /** Returns the exported variables. */
  public SortedMap<String, String> variables() {
    return shell.scope().environment();
  }

  /** Returns whether a pipe or a redirection is its standard input. */
  public boolean hasInput() {
    return shell.stdin().pipe().isPresent();
  }

  /** Returns whether its standard output goes to a file or a pipe. */
  public boolean isRedirected() {
    return line.isRedirected();
  }

  /** Reads the rest of standard input. The terminal cannot be read. */
  public String input() {
    return shell.stdin().pipe().orElseThrow(() -> new IllegalArgumentException(NO_INPUT)).rest();
  }

  /** Returns the content of a file; {@code -} is standard input. */
  public String read(String path) {
    if (path.equals("-") || path.equals("/dev/null")) {
      return path.equals("-") ? input() : "";
    }
    String error = files().isDirectory(path) ? "Is a directory" : "No such file or directory";
    return shell
        .work()
        .counted(
            files().text(path).orElseThrow(() -> new FileAccessException(path + ": " + error)));
  }

  /** Returns a content, or refuses it if it is binary. */
  public static String requireText(String content) {
    ToolOptions.require(FileContent.isText(content), "input that is no text");
    return content;
  }

  public void print(String text) {
    if (text.isEmpty()) {
      return;
    } else if (!hasPrinted && shell.writesToPipe()) {
      machine().after(SILENT_PIPE_NANOS, this::explainSilence);
    }
    hasPrinted = true;
    write(text, false);
  }

  private void explainSilence() {
    if (!ended.isDone()) {
      line.note("the right side of the pipe starts when " + name() + " has ended, or at Ctrl-C");
    }
  }

  public void printError(String text) {
    write(text, true);
  }

  /** A program cannot handle a full disk or a full pipe, so it is ended. */
  private void write(String text, boolean error) {
    if (ended.isDone()) {
      return;
    }
    try {
      shell.outputs().print(shell.work().counted(text), error);
    } catch (FileAccessException | IllegalArgumentException | WorkLimit.ExceededException full) {
      ended.completeExceptionally(full);
      machine().after(0, () -> interrupt.run());
    }
  }

  /** Prints an error after the name of the program, and returns the exit code 1. */
  public int fail(String message) {
    printError(name() + ": " + message + "\n");
    return 1;
  }

  /** Shows a sentence of swarmsim itself, which no redirection hides. */
  public void note(String text) {
    line.note(text);
  }

  /** Returns a result that ends the whole line, because something is not simulated. */
  public CompletableFuture<Integer> endLine(String why) {
    line.refuse(why);
    return CompletableFuture.failedFuture(new ShellLine.RefusedException());
  }

  /** Sets what Ctrl-C does. It replaces the earlier action. */
  public void onInterrupt(Runnable action) {
    interrupt = action;
  }

  /** Returns a future that completes after a delay, unless Ctrl-C comes first. */
  public CompletableFuture<Void> sleep(long nanos) {
    var done = new CompletableFuture<Void>();
    onInterrupt(machine().after(nanos, () -> done.complete(null)));
    return done;
  }

  /** Returns when the program may use the cluster. */
  public CompletableFuture<Void> turn() {
    return line.countProgram() ? CompletableFuture.completedFuture(null) : sleep(START_NANOS);
  }

  /** Starts a command in a new shell with this call's streams, and passes Ctrl-C on to it. */
  public ShellLine spawn(ShellMachine on, ShellState state, Script script) {
    return spawn(on, state, script, shell.stdin().pipe());
  }

  /** Like {@link #spawn(ShellMachine, ShellState, Script)}, with a text as its input. */
  public ShellLine spawn(ShellMachine on, ShellState state, Script script, String input) {
    return spawn(on, state, script, Optional.of(new StdinReader.Pipe(input)));
  }

  /** Like {@link #spawn(ShellMachine, ShellState, Script)}, here and with the same variables. */
  public ShellLine spawn(Script script) {
    return spawn(machine(), new ShellState(variables(), files().resolve(".")), script);
  }

  private ShellLine spawn(
      ShellMachine on, ShellState state, Script script, Optional<StdinReader.Pipe> input) {
    ShellLine child = line.child(on, state, script, input, (text, error) -> write(text, error));
    onInterrupt(child::interrupt);
    return child;
  }

  /**
   * Continues the line in the terminal of a machine, as after {@code ssh}.
   *
   * @param logIn starts the shell there
   */
  public void enter(ShellMachine other, Runnable logIn) {
    if (!line.isInteractive()) {
      throw new IllegalArgumentException("it needs a command inside a script or a pipe");
    }
    logIn.run();
    line.moveTo(other, other.login());
  }
}
