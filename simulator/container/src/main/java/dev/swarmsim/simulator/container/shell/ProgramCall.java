package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.tool.RealOptions;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.container.tool.Toolset;
import dev.swarmsim.simulator.container.tool.UnsupportedArgumentsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** One run of a {@link MachineProgram}: its arguments, streams, files and time. */
public final class ProgramCall {
  static final String NO_INPUT =
      "a command cannot read from the terminal; give it a file, a pipe or a here-document (<<EOF)";

  /**
   * Start-up time of a real client. It lets controllers react to the previous command, and keeps a
   * loop of commands from stopping the virtual clock.
   */
  private static final long START_NANOS = 100_000_000;

  /** Delay of the note that explains why a pipe shows nothing. */
  private static final long SILENT_PIPE_NANOS = 5_000_000_000L;

  private final Shell shell;

  private final List<String> words;
  private final CompletableFuture<Integer> ended = new CompletableFuture<>();
  private Runnable interrupt = () -> {};
  private boolean hasPrinted;
  private Optional<Supplier<ControlFlow>> launch = Optional.empty();

  /** The characters that it has written, less those that an earlier attempt has shown. */
  private long written;

  /** Stops a program until the input of its container has ended. It then starts again. */
  private static final class InputPendingException extends RuntimeException {
    InputPendingException() {
      super(null, null, false, false);
    }
  }

  private ProgramCall(Shell shell, List<String> words) {
    this.shell = shell;
    this.words = words;
  }

  /** Runs a program as the current command of a shell. */
  static ControlFlow run(MachineProgram program, Shell shell, List<String> words) {
    return run(program, shell, words, 0);
  }

  private static ControlFlow run(
      MachineProgram program, Shell shell, List<String> words, long shown) {
    var call = new ProgramCall(shell, words);
    call.written = -shown;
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
    ControlFlow waited =
        call.ended.isDone() ? ControlFlow.NEXT : call.line().await(call.ended, call::stop);
    return shell.continuation().ifNext(waited, () -> call.finish(program));
  }

  private void stop() {
    interrupt.run();
    ended.complete(ShellLine.INTERRUPTED);
  }

  private ControlFlow finish(MachineProgram program) {
    Throwable failure = ended.handle((_, thrown) -> thrown).join();
    while (failure instanceof CompletionException && failure.getCause() != null) {
      failure = failure.getCause();
    }
    return switch (failure) {
      case null -> launch.isPresent() ? launch.get().get() : shell.ended(ended.join());
      case InputPendingException pending ->
          shell
              .stdin()
              .all(text -> shell.stdin().piped(text, () -> run(program, shell, words, written)));
      case ShellLine.RefusedException refused -> ControlFlow.UNKNOWN;
      case WorkLimit.ExceededException exceeded -> throw exceeded;
      case IllegalArgumentException unsupported ->
          shell.commands().unsupported(name(), unsupported);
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

  private ShellLine line() {
    return shell
        .line()
        .orElseThrow(() -> new IllegalArgumentException("it is simulated only in the terminal"));
  }

  /** Returns the machine of the terminal. For a container's process, it throws as not simulated. */
  public ShellMachine machine() {
    return line().machine();
  }

  /** Returns whether it runs on a machine itself, and not in a container. */
  public boolean isOnMachine() {
    return shell.isOnMachine();
  }

  /** Returns whether a user reads its output, which {@link #note} needs. */
  public boolean isTyped() {
    return shell.isTyped();
  }

  /** Returns its host name, user, mounts and system. */
  public ProcessContext context() {
    return shell.context();
  }

  public long nowNanos() {
    return shell.clock().nowNanos();
  }

  public boolean isGnu() {
    return shell.toolset() == Toolset.GNU;
  }

  /** Returns whether it is a command of bash, as {@code echo} and {@code printf} are. */
  public boolean isInBash() {
    return shell.isBash();
  }

  /** Returns whether a shell has started it, and not the daemon. */
  public boolean isInShell() {
    return shell.scope().isSubshell() || shell.line().isPresent();
  }

  /** Returns whether all variables are known, so that an unset one is unset in reality too. */
  public boolean knowsVariables() {
    // The catalog has only the main variables of a well-known image. They are enough for a probe or
    // a job, but a user may ask for any variable.
    return shell.assuming().rule().knowsVariables()
        && (!isTyped() || isOnMachine() || shell.toolset() == Toolset.BUSYBOX);
  }

  /** Returns GNU's or BusyBox's wording, depending on the system's {@link Toolset}. */
  public String wording(String gnu, String busyBox) {
    return isGnu() ? gnu : busyBox;
  }

  /** Parses its arguments; see {@link ToolOptions}. */
  public ToolOptions options(String table) {
    return options(arguments(), table, false);
  }

  /** Parses words. An option of the table is rejected if the real program does not have it. */
  public ToolOptions options(List<String> arguments, String table, boolean endsAtOperand) {
    return new ToolOptions(
        arguments,
        table,
        endsAtOperand,
        option -> {
          if (RealOptions.rejection(name(), shell.toolset(), option).isPresent()) {
            throw UnsupportedArgumentsException.ofOption(option);
          }
        });
  }

  /** Returns an empty text whose growth counts towards the limit of the line. */
  public ChargedText newText() {
    return new ChargedText(shell.work());
  }

  /** Splits a text into lines without their line feeds. */
  public List<String> lines(String text) {
    List<String> lines = split(requireText(text), '\n');
    return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
  }

  /** Splits a text. Each piece counts towards the limit of the line. */
  public List<String> split(String text, char separator) {
    shell.work().countPieces(text.chars().filter(next -> next == separator).count());
    var pieces = new ArrayList<String>();
    int from = 0;
    for (int at = text.indexOf(separator); at >= 0; at = text.indexOf(separator, from)) {
      pieces.add(text.substring(from, at));
      from = at + 1;
    }
    pieces.add(text.substring(from));
    return pieces;
  }

  /** Returns whether its standard input is a file, whose size is known in advance. */
  public boolean readsFile() {
    return shell.stdin().pipe().filter(StdinReader.Pipe::isFile).isPresent();
  }

  /** Lets the shell run other commands when the program has returned. Their exit code counts. */
  public int then(Launch commands) {
    launch = Optional.of(() -> commands.run(shell));
    return 0;
  }

  /** Like {@link #then}, for a command that runs in this very shell. */
  public int become(List<String> command) {
    launch = Optional.of(() -> shell.commands().run(command));
    return 0;
  }

  public FileTree files() {
    return shell.tree();
  }

  /** Returns the files of another machine, from the directory of a shell there. */
  public FileTree filesOf(ShellMachine other, ShellState state) {
    return line().filesOf(other, state);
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
    return shell.line().map(ShellLine::isRedirected).orElseGet(shell.outputs()::isRedirected);
  }

  /** Reads the rest of standard input. The terminal cannot be read. */
  public String input() {
    if (!hasInput() && shell.line().isEmpty()) {
      throw new InputPendingException();
    }
    return shell.stdin().pipe().orElseThrow(() -> new IllegalArgumentException(NO_INPUT)).rest();
  }

  /** Returns the content of a file; {@code -} is standard input. */
  public String read(String path) {
    // GNU's grep and cat reject this, and most others lose the file or never end.
    ToolOptions.require(
        !shell.isTyped()
            || path.equals("/dev/null")
            || !shell.outputs().writesTo(files().resolve(path)),
        "a file that is both input and output");
    return path.equals("-") ? input() : files().read(path);
  }

  /** Returns the content, or throws if it is binary. */
  public static String requireText(String content) {
    ToolOptions.require(FileContent.isText(content), "input that is no text");
    return content;
  }

  public void print(String text) {
    if (text.isEmpty()) {
      return;
    } else if (!hasPrinted && shell.writesToPipe() && shell.line().isPresent()) {
      machine().after(SILENT_PIPE_NANOS, this::explainSilence);
    }
    hasPrinted = true;
    write(text, false);
  }

  private void explainSilence() {
    if (!ended.isDone()) {
      note("the right side of the pipe starts when " + name() + " has ended, or at Ctrl-C");
    }
  }

  public void printError(String text) {
    write(text, true);
  }

  /** Writes output. A full disk or pipe ends the program, which cannot handle that error. */
  private void write(String text, boolean error) {
    if (ended.isDone()) {
      return;
    }
    try {
      written += text.length();
      shell
          .outputs()
          .print(
              shell
                  .work()
                  .counted(text)
                  .substring(Math.clamp(text.length() - written, 0, text.length())),
              error);
    } catch (FileAccessException | IllegalArgumentException | WorkLimit.ExceededException full) {
      ended.completeExceptionally(full);
      shell.line().ifPresent(line -> line.machine().after(0, () -> interrupt.run()));
    }
  }

  /** Prints an error after the name of the program, and returns the exit code 1. */
  public int fail(String message) {
    printError(name() + ": " + message + "\n");
    return 1;
  }

  /** Prints an error in the arguments, and returns the exit code 1. BusyBox has only its help. */
  public int misused(String gnuMessage) {
    printError((isGnu() ? name() + ": " + gnuMessage + "\n" : "") + shell.commands().usage(name()));
    return 1;
  }

  /**
   * Shows a sentence of swarmsim itself, which no redirection hides. In a script that no user has
   * typed, the program counts as not simulated instead.
   */
  public void note(String text) {
    shell.note(text);
  }

  /** Records that its output may lack something of the real one. */
  public void omits(Gap gap) {
    shell.omits(gap);
  }

  /** Like {@link #note}, for a list that has only what the user has made. */
  public void noteOmission(String text) {
    note(text);
    omits(new Gap(text, Gap.Effect.OMITS));
  }

  /** Returns a result that ends the whole line, because something is not simulated. */
  public CompletableFuture<Integer> endLine(String why) {
    shell.reject(why);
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

  /** Returns a future that completes when the program may use the cluster. */
  public CompletableFuture<Void> turn() {
    return line().countProgram() ? CompletableFuture.completedFuture(null) : sleep(START_NANOS);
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
    ShellLine child = line().child(on, state, script, input, (text, error) -> write(text, error));
    onInterrupt(child::interrupt);
    return child;
  }

  /**
   * Returns whether it is typed in the terminal itself, as the last command of its line. A real
   * shell runs the rest of a line only after the user has left a container.
   */
  public boolean endsTypedLine() {
    return shell.line().filter(ShellLine::isInteractive).isPresent() && shell.endsLine();
  }

  /**
   * Continues the line in the terminal of a machine, as after {@code ssh}.
   *
   * @param logIn starts the shell there
   */
  public void enter(ShellMachine other, Runnable logIn) {
    if (!line().isInteractive()) {
      throw new IllegalArgumentException("it needs a command inside a script or a pipe");
    }
    logIn.run();
    line().moveTo(other, other.login());
  }
}
