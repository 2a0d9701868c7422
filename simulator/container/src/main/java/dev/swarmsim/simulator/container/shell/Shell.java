package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * State of a script evaluated up to a given time.
 *
 * <p>The result depends only on the script, the context and the time. Evaluation is suspended after
 * {@link #MAX_STEPS} commands, which bounds infinite and busy loops. The last {@link #MAX_CHUNKS}
 * chunks of output are kept.
 *
 * <p>In the terminal, a {@link ShellLine} runs it once instead, in step with virtual time.
 *
 * <p>It owns the parts that commands work on: {@link ShellScope}, {@link ShellClock}, {@link
 * Continuation}, {@link FileTree}, {@link ShellOutput} and {@link StdinReader}.
 */
public final class Shell {
  /** Exit status for an error in the use of a builtin. */
  static final int USAGE_ERROR = 2;

  /** Maximum number of commands per evaluation. */
  static final int MAX_STEPS = 200_000;

  /** Maximum number of output chunks kept. */
  static final int MAX_CHUNKS = 10_000;

  private ProcessContext context;

  private final Optional<ShellLine> line;
  private final WorkLimit work;
  private final NetworkAccess network;
  private final Trap trap;
  private final Interpreter interpreter;
  private final CommandDispatch commands;
  private final Continuation continuation = new Continuation();
  private final ShellScope scope;
  private final ShellClock clock;
  private final Expansion expansion = new Expansion(this);
  private final ShellOutput outputs;
  private final FileTree tree;
  private final StdinReader stdin;

  /** The unsupported commands that were assumed to succeed; empty unless that is allowed. */
  private Optional<List<String>> assumed = Optional.empty();

  private final Assuming assuming;

  /** The first thing that a typed script needed and the model lacks. */
  private Optional<Gap> gap = Optional.empty();

  private Optional<Gap> partial = Optional.empty();
  private Optional<Gap> omission = Optional.empty();
  private int status;
  private ControlFlow end = ControlFlow.NEXT;

  private Shell(
      ProcessContext context,
      NetworkAccess network,
      long untilNanos,
      long sigtermNanos,
      ProgramRule rule,
      Optional<ShellLine> line) {
    this.line = line;
    this.work =
        line.isPresent()
            ? line.get().work()
            : new WorkLimit(context.files().values().stream().mapToLong(String::length).sum());
    this.assuming = new Assuming(this, rule);
    this.context = context;
    this.network = network;
    this.clock = new ShellClock(this, untilNanos);
    this.trap = new Trap(sigtermNanos);
    this.scope =
        new ShellScope(
            this, new ShellState(context.variables(), context.directory(), Long.MAX_VALUE / 2));
    this.outputs = new ShellOutput(this);
    this.tree = new FileTree(this, context, new FileLayer(context.files()));
    this.commands = new CommandDispatch(this);
    this.interpreter = new Interpreter(this, expansion);
    this.stdin = new StdinReader(this, context.input());
  }

  /**
   * Evaluates a script from its start up to a given time.
   *
   * @param untilNanos time since the start, inclusive
   * @param sigtermNanos time of SIGTERM since the start; {@code Long.MAX_VALUE} for never
   */
  public static Shell evaluate(
      Script script, ProcessContext context, long untilNanos, long sigtermNanos) {
    return evaluate(
        script, context, NetworkAccess.NONE, untilNanos, sigtermNanos, ProgramRule.DEFAULT);
  }

  /** Evaluates a script with a network, and a rule for the programs that it cannot run. */
  public static Shell evaluate(
      Script script,
      ProcessContext context,
      NetworkAccess network,
      long untilNanos,
      long sigtermNanos,
      ProgramRule programRule) {
    var shell =
        new Shell(context, network, untilNanos, sigtermNanos, programRule, Optional.empty());
    shell.start(script);
    return shell;
  }

  /** Creates the shell of a line, which gives it its place, its state and its files. */
  static Shell of(ShellLine line, ShellPlace place, NetworkAccess network) {
    return new Shell(place.context(), network, 0, Long.MAX_VALUE, place.rule(), Optional.of(line));
  }

  /** Continues a line on another machine, or in a container. */
  void moveTo(ShellPlace place) {
    context = place.context();
    assuming.rule(place.rule());
    scope.set(ShellScope.Option.BASH, place.isBash());
  }

  /** Returns the line that this shell runs in the terminal; empty for a process of a container. */
  Optional<ShellLine> line() {
    return line;
  }

  boolean isOnMachine() {
    return line.isPresent() && line.get().isOnMachine();
  }

  /** Returns whether a user reads its results, so that nothing may be assumed. */
  boolean isTyped() {
    return assuming.rule().role() == ProgramRule.Role.USER;
  }

  /** Returns whether it is bash, and not the smaller {@code sh} of a container. */
  boolean isBash() {
    return isOnMachine() || scope.has(ShellScope.Option.BASH);
  }

  /**
   * Returns whether it is the {@code sh} of Debian and Ubuntu, which lacks the extensions of ash.
   */
  boolean isDash() {
    return toolset() == Toolset.GNU && !isBash();
  }

  /** An assumed program may have installed GNU's utilities. */
  Toolset toolset() {
    Toolset toolset = context.system().toolset();
    return toolset == Toolset.BUSYBOX && !assuming.trustsFiles() ? Toolset.UNKNOWN : toolset;
  }

  CommandDispatch commands() {
    return commands;
  }

  /** Returns the name with which its errors begin. */
  String name() {
    return isBash() ? "bash" : "sh";
  }

  WorkLimit work() {
    return work;
  }

  boolean endsLine() {
    return interpreter.endsLine();
  }

  boolean endsScript() {
    return interpreter.endsScript();
  }

  boolean writesToPipe() {
    return interpreter.writesToPipe();
  }

  Assuming assuming() {
    return assuming;
  }

  /** Returns the first thing that a script needed and the model lacks. */
  public Optional<String> assumption() {
    return assuming.assumption();
  }

  /** Returns why the results of a typed script may differ from the real ones. */
  public Optional<Gap> gap() {
    return gap.or(() -> partial);
  }

  /**
   * Returns the gravest gap that has not stopped the script, but may have shortened its results.
   */
  public Optional<Gap> omission() {
    return omission;
  }

  /** Returns why the script has not done all that the real one would; empty if it has. */
  public Optional<String> undone() {
    return gap.map(Gap::sentence)
        .or(() -> assuming.undone().map(unknown -> unknown + " is not simulated"));
  }

  /** Returns whether the script has ended in a program that is taken for a server. */
  public boolean serves() {
    return assuming.serves();
  }

  /** Evaluates a script to its end. Unsupported commands succeed without output, as in a build. */
  public static Shell evaluateAssuming(
      Script script, ProcessContext context, Predicate<String> lacksProgram) {
    var shell =
        new Shell(
            context,
            NetworkAccess.NONE,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            ProgramRule.ofBuild(lacksProgram),
            Optional.empty());
    shell.assumed = Optional.of(new ArrayList<>());
    shell.start(script);
    return shell;
  }

  private void start(Script script) {
    tree.advanceTo(context.startedAtNanos());
    end = continuation.then(run(script), assuming::conclude);
    tree.advanceTo(Long.MAX_VALUE);
  }

  /** Returns the names of the commands that were assumed to succeed, in order. */
  public List<String> assumed() {
    return Collections.unmodifiableList(assumed.orElse(List.of()));
  }

  boolean isBuild() {
    return assumed.isPresent();
  }

  /** Records that a command is assumed to succeed, and returns whether that is allowed. */
  boolean assume(String name) {
    assumed.ifPresent(names -> names.add(name));
    return assumed.isPresent();
  }

  /**
   * Continues the evaluation up to a later time, given no new input or signal.
   *
   * @return false if the script must be evaluated from its start instead
   */
  public boolean resume(long laterNanos) {
    if (clock.wakesNanos() > laterNanos) {
      return true;
    }
    if (!continuation.isResumable()) {
      return false;
    }
    end = continuation.resume(() -> clock.wake(laterNanos));
    return true;
  }

  /** Applies a file change that another process made while this one is suspended. */
  public void apply(FileChange change) {
    tree.apply(change);
  }

  /** Runs a command and turns its exceptions into messages and exit codes. */
  ControlFlow guarded(Supplier<ControlFlow> command) {
    try {
      ControlFlow flow = command.get();
      if (flow == ControlFlow.SUSPENDED) {
        continuation.add(this::guarded);
      }
      return flow;
    } catch (WorkLimit.ExceededException suspended) {
      return ControlFlow.SUSPENDED;
    } catch (FileAccessException denied) {
      return fail(denied);
    } catch (IllegalArgumentException unsupported) {
      return assume("sh") ? ended(0) : reject(unsupported.getMessage());
    }
  }

  ControlFlow fail(FileAccessException denied) {
    printError((denied.reason().isEmpty() ? "" : name() + ": ") + denied.getMessage() + "\n");
    return ended(1);
  }

  /** Returns whether a word names a command of the shell itself, which is no executable. */
  public static boolean isBuiltin(String word) {
    return CommandDispatch.isBuiltin(word);
  }

  /** Returns whether a name or path is an executable that a shell with these utilities runs. */
  public static boolean isProgram(String word, Map<String, MachineProgram> utilities) {
    return CommandDispatch.isProgram(word, utilities);
  }

  /** Returns whether the script finished within the evaluated time. */
  public boolean ended() {
    return end.finished();
  }

  /** Returns whether the script reached an unsupported command. */
  public boolean unknown() {
    return end == ControlFlow.UNKNOWN;
  }

  /** Returns whether a SIGTERM trap has run. */
  public boolean caught() {
    return trap.caught();
  }

  /** Returns the time since the start that the script has reached; its exit time if it finished. */
  public long nanos() {
    return clock.nanos();
  }

  /** Returns the exit status of the last command, 0 to 255. */
  public int status() {
    return status;
  }

  /** Returns the printed lines, oldest first. */
  public List<Printed> lines() {
    return outputs.lines();
  }

  /** Returns how many of the last {@link #lines} are unterminated: at most one per stream. */
  public int openLines() {
    return outputs.openLines();
  }

  /** Returns the raw output chunks after the first {@code count}. */
  public List<Printed> printedAfter(long count) {
    return outputs.after(count);
  }

  /** Returns the number of output chunks printed. */
  public long printedCount() {
    return outputs.count();
  }

  /** Returns the file contents by path at the evaluated time. */
  public Map<String, String> files() {
    return tree.snapshot();
  }

  /** Returns the script's file changes after the first {@code count}, oldest first. */
  public List<FileChange> changesAfter(int count) {
    List<FileChange> all = tree.own();
    return List.copyOf(all.subList(Math.min(count, all.size()), all.size()));
  }

  /** Returns when the current sleep ends, since the start; {@code Long.MAX_VALUE} for never. */
  public long wakesNanos() {
    return clock.wakesNanos();
  }

  /** Returns the command line of the child process that the shell is waiting for, if any. */
  public Optional<String> child() {
    return ended() || unknown() || clock.child().isEmpty()
        ? Optional.empty()
        : Optional.of(clock.child());
  }

  NetworkAccess network() {
    return network;
  }

  ProcessContext context() {
    return context;
  }

  Continuation continuation() {
    return continuation;
  }

  ShellScope scope() {
    return scope;
  }

  ShellClock clock() {
    return clock;
  }

  ShellOutput outputs() {
    return outputs;
  }

  FileTree tree() {
    return tree;
  }

  Trap trap() {
    return trap;
  }

  StdinReader stdin() {
    return stdin;
  }

  /** Writes text to a possibly redirected output. */
  void print(String text) {
    outputs.print(text, false);
  }

  void printError(String text) {
    outputs.print(text, true);
  }

  /** Sets the exit status of the current command. */
  ControlFlow ended(int code) {
    status = code & 0xff;
    return ControlFlow.NEXT;
  }

  /** Runs a script in this shell. */
  ControlFlow run(Script script) {
    return interpreter.run(script);
  }

  /** Like {@link #reject(String, int)}, with the usual exit status. */
  ControlFlow reject(String why) {
    return reject(why, ShellLine.NOT_SIMULATED);
  }

  /**
   * Stops at something that is not simulated. A typed script ends, whatever follows in it. For any
   * other, {@link Assuming} decides.
   */
  ControlFlow reject(String why, int code) {
    if (line.isPresent()) {
      return line.get().refuse(why, code);
    } else if (!isTyped()) {
      assuming.note(
          "this script ("
              + why.lines().findFirst().orElse("").replaceFirst("(?<=.{100}).+", "...")
              + ")");
    } else if (gap.isEmpty()) {
      gap = Optional.of(new Gap(why.lines().findFirst().orElse("")));
      status = code;
    }
    return ControlFlow.UNKNOWN;
  }

  /**
   * Reports a result that is only partly simulated. A typed script continues with a note.
   *
   * @throws IllegalArgumentException in any other, whose output is not read
   */
  void note(String sentence) {
    if (line.isPresent()) {
      line.get().note(sentence);
    } else if (isTyped()) {
      outputs.printUnredirected("swarmsim: " + sentence + "\n");
    } else {
      throw new IllegalArgumentException(sentence);
    }
  }

  /** Like {@link #note}, for a list that may lack entries. A client's line ends after it. */
  void showsPart(String sentence) {
    if (line.isEmpty() && isTyped()) {
      partial = partial.or(() -> Optional.of(new Gap(sentence)));
    } else {
      note(sentence);
    }
  }

  /** Records that a result may lack something of the real one. The script continues. */
  void omits(Gap found) {
    omission = found.after(omission);
    line.ifPresent(typed -> typed.omits(found));
  }

  /** Shows and forgets a gap, after which an interactive shell reads its next command. */
  void recover() {
    gap().ifPresent(lacking -> note(lacking.sentence()));
    gap = Optional.empty();
    partial = Optional.empty();
  }
}
