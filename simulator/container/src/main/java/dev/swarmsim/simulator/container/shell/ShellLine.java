package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.NetworkTool;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A typed line or a pasted block that runs on a machine, in step with virtual time.
 *
 * <p>An error that bash has too only sets the exit status. Anything that swarmsim does not simulate
 * ends the whole line, and is shown even if errors are redirected: otherwise {@code ||}, {@code if}
 * and {@code $(…)} would continue with a result that the real command does not have.
 */
public final class ShellLine {
  /** The error for each limit on nesting. */
  static final String TOO_DEEP = "scripts are nested too deeply";

  /** The exit status after Ctrl-C: 128 + SIGINT. */
  public static final int INTERRUPTED = 130;

  /**
   * The exit status for a command that is not simulated. Docker uses it for its own errors, and no
   * text tool uses it.
   */
  public static final int NOT_SIMULATED = 125;

  private static final int MAX_DEPTH = 6;

  /** This many programs of a line may use the cluster immediately, even while time is paused. */
  private static final int IMMEDIATE_PROGRAMS = 10;

  private static final int COMMANDS_PER_PAUSE = 1000;
  private static final long PAUSE_NANOS = 100_000_000;

  /** Syntax of bash that the reader lacks, with its name. */
  private static final List<List<String>> SYNTAX =
      List.of(
          List.of("[<>]\\(", "process substitution, <(…), is not supported"),
          List.of("\\w=\\(|\\$\\{!?#?\\w+\\[", "arrays are not supported"),
          List.of("\\w *\\(\\)|\\bfunction ", "functions are not supported"),
          List.of("(^|[^$])\\(\\(", "((…)) is not supported; use $((…)) or seq"),
          List.of("\\bcase .* in\\b", "case is not supported; use if"),
          List.of("<[\\w. -]+>", "if a word in <…> stands for a value, type that value"));

  /** Receives the output that is not redirected. */
  public interface Output {
    void write(String text, boolean error);
  }

  /** Fails a program such as {@code ssh} whose nested line hit something that is not simulated. */
  static final class RefusedException extends RuntimeException {
    RefusedException() {
      super(null, null, false, false);
    }
  }

  private final Optional<ShellLine> parent;
  private final Output output;
  private final WorkLimit work;
  private final Shell shell;
  private final CompletableFuture<Integer> status = new CompletableFuture<>();
  private ShellMachine machine;
  private boolean inContainer;

  /** What Ctrl-C does to the program or the sleep for which the shell waits. */
  private Optional<Runnable> waiting = Optional.empty();

  /** The exit status of a line that has ended at something that is not simulated. */
  private OptionalInt refused = OptionalInt.empty();

  private Optional<Gap> gap = Optional.empty();
  private final long beganNanos;
  private int commands;
  private int programs;

  private ShellLine(
      ShellMachine machine, ShellState state, Optional<ShellLine> parent, Output output) {
    this.parent = parent;
    this.output = output;
    this.beganNanos = machine.nowNanos();
    this.work = parent.isPresent() ? parent.get().work : new WorkLimit(0);
    this.machine = machine;
    this.shell = Shell.of(this, ShellPlace.of(machine), (_, _, tool) -> perform(tool));
    moveTo(machine, state);
  }

  /** Starts a text in the terminal of a machine. If any of it cannot be read, none of it runs. */
  public static ShellLine start(ShellMachine machine, String text, Output output) {
    var line = new ShellLine(machine, machine.login(), Optional.empty(), output);
    line.shell.ended(machine.login().status());
    line.proceed(() -> line.shell.run(read(text)));
    return line;
  }

  /** Returns why a text cannot be read; empty if it can. */
  public static Optional<String> problem(String text) {
    try {
      read(text);
      return Optional.empty();
    } catch (IllegalArgumentException unreadable) {
      return Optional.of(unreadable.getMessage());
    }
  }

  /** Parses a text. The error names the syntax that is missing, if that can be recognized. */
  public static Script read(String text) {
    try {
      return ShellReader.read(text);
    } catch (IllegalArgumentException unreadable) {
      String message = unreadable.getMessage().lines().findFirst().orElse("");
      message = message.endsWith(": ") ? message + "the line ends there" : message;
      for (List<String> syntax : SYNTAX) {
        if (GoRegexp.compile(syntax.getFirst()).orElseThrow().occursIn(text)) {
          message += "; " + syntax.getLast();
          break;
        }
      }
      throw new IllegalArgumentException(message, unreadable);
    }
  }

  /** Starts a shell for a program of this line, such as {@code ssh}. */
  ShellLine child(
      ShellMachine on,
      ShellState state,
      Script script,
      Optional<StdinReader.Pipe> input,
      Output to) {
    if (depth() == MAX_DEPTH) {
      throw new IllegalArgumentException(TOO_DEEP);
    }
    var line = new ShellLine(on, state, Optional.of(this), to);
    line.proceed(() -> line.shell.stdin().piped(input, () -> line.shell.run(script)));
    return line;
  }

  FileTree filesOf(ShellMachine other, ShellState state) {
    return new ShellLine(other, state, Optional.of(this), output).shell.tree();
  }

  private int depth() {
    return parent.map(outer -> outer.depth() + 1).orElse(0);
  }

  private ShellLine root() {
    return parent.map(ShellLine::root).orElse(this);
  }

  /** Returns the exit status. It fails only on a bug. */
  public CompletableFuture<Integer> status() {
    return status;
  }

  /** Returns the gravest gap that the line has hit. */
  public Optional<Gap> gap() {
    return gap;
  }

  /** Returns the machine on which the next command runs. */
  public ShellMachine machine() {
    return machine;
  }

  boolean isOnMachine() {
    return !inContainer;
  }

  /** Sends Ctrl-C. */
  public void interrupt() {
    Optional<Runnable> action = waiting;
    waiting = Optional.empty();
    if (action.isPresent()) {
      action.get().run();
      shell.ended(INTERRUPTED);
      proceed(() -> shell.continuation().resume(() -> ControlFlow.INTERRUPTED));
    }
  }

  private void proceed(Supplier<ControlFlow> part) {
    try {
      ControlFlow flow = shell.guarded(part);
      if (flow == ControlFlow.SUSPENDED && waiting.isPresent()) {
        return;
      } else if (flow == ControlFlow.SUSPENDED) {
        refuse(
            "the line has reached the limit of 200,000 commands, or of 32 Mi characters at a time");
      }
    } catch (RuntimeException bug) {
      status.completeExceptionally(bug);
      return;
    }
    root().gap.filter(found -> !found.stops()).ifPresent(shell.tree()::markWritten);
    int code = root().refused.orElse(shell.status());
    if (parent.isEmpty()) {
      machine.login().status(code);
    } else if (root().refused.isPresent()) {
      status.completeExceptionally(new RefusedException());
    }
    status.complete(code);
  }

  /** Suspends the shell until a future completes, or until Ctrl-C. */
  ControlFlow await(CompletableFuture<?> done, Runnable interrupt) {
    if (done.isDone()) {
      return ControlFlow.NEXT;
    }
    waiting = Optional.of(interrupt);
    // The future may complete in the middle of an event of the cluster.
    var _ = done.whenComplete((_, _) -> machine.after(0, () -> wake(interrupt)));
    return ControlFlow.SUSPENDED;
  }

  private void wake(Runnable wait) {
    if (waiting.equals(Optional.of(wait))) {
      waiting = Optional.empty();
      work.timePassed();
      proceed(() -> shell.continuation().resume(() -> ControlFlow.NEXT));
    }
  }

  ControlFlow sleep(long nanos) {
    return shell.continuation().ifNext(pause(nanos), () -> shell.ended(0));
  }

  private ControlFlow pause(long nanos) {
    var done = new CompletableFuture<Void>();
    Runnable cancel =
        machine.after(
            Math.max(1_000_000, Math.min(nanos, Long.MAX_VALUE / 4)), () -> done.complete(null));
    return await(done, cancel);
  }

  private NetworkAccess.Result perform(NetworkTool tool) {
    ContainerNetwork network = machine.network();
    return network.isExternal(tool.host())
        ? new NetworkAccess.NotSimulated()
        : new NetworkAccess.Performed(tool.step(network), Optional.empty());
  }

  /** Returns whether the command is typed in the terminal itself, and not part of another one. */
  boolean isInteractive() {
    return parent.isEmpty() && !shell.scope().isSubshell();
  }

  /** Ends the shell of the terminal, and continues in the one from which the user came. */
  ControlFlow logOut() {
    Optional<MachineProgram> last = machine.afterLogOut(shell.status());
    Optional<ShellMachine> outer = machine.logOut();
    if (outer.isEmpty()) {
      return ControlFlow.EXIT;
    }
    moveTo(outer.get(), outer.get().login());
    return last.map(program -> ProgramCall.run(program, shell, List.of("exit")))
        .orElse(ControlFlow.NEXT);
  }

  boolean isRedirected() {
    return shell.outputs().isRedirected() || parent.filter(ShellLine::isRedirected).isPresent();
  }

  void moveTo(ShellMachine other, ShellState state) {
    machine = other;
    Optional<ShellPlace> container = other.container();
    inContainer = container.isPresent();
    shell.moveTo(container.orElseGet(() -> ShellPlace.of(other)));
    shell.scope().state(state);
    shell.tree().files(other.files());
  }

  /** Counts a program that uses the cluster, and returns whether it may start immediately. */
  boolean countProgram() {
    return ++root().programs <= IMMEDIATE_PROGRAMS && machine.nowNanos() == root().beganNanos;
  }

  /** Counts a command, and now and then lets time pass, so that Ctrl-C can end a busy loop. */
  ControlFlow pace() {
    return ++root().commands % COMMANDS_PER_PAUSE == 0 ? pause(PAUSE_NANOS) : ControlFlow.NEXT;
  }

  WorkLimit work() {
    return work;
  }

  void show(String text, boolean error) {
    boolean decodes = parent.isEmpty() && !FileContent.isText(text);
    output.write(
        work.counted(decodes ? new String(FileContent.bytes(text), StandardCharsets.UTF_8) : text),
        error);
  }

  /** Shows a sentence of swarmsim itself, which no redirection hides. */
  void note(String text) {
    root().output.write("swarmsim: " + text + "\n", true);
  }

  void omits(Gap found) {
    root().gap = found.after(root().gap);
  }

  /** Ends the whole line at something that is not simulated. */
  ControlFlow refuse(String why) {
    return refuse(why, NOT_SIMULATED);
  }

  ControlFlow refuse(String why, int exitStatus) {
    if (root().refused.isEmpty()) {
      note(why);
      root().refused = OptionalInt.of(exitStatus);
      root().gap = Optional.of(new Gap(why));
    }
    return ControlFlow.UNKNOWN;
  }
}
