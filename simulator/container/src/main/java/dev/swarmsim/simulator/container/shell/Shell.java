package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.wording.Phrase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * State of a script evaluated up to a given time.
 *
 * <p>The result depends only on the script, the context and the time. Evaluation is suspended after
 * {@link #MAX_STEPS} commands, which bounds infinite and busy loops. The last {@link #MAX_CHUNKS}
 * chunks of output are kept.
 */
public final class Shell {
  /** Exit status for a syntax error or unsupported arguments. */
  static final int USAGE_ERROR = 2;

  /** Maximum number of commands per evaluation. */
  static final int MAX_STEPS = 200_000;

  /** Maximum number of output chunks kept. */
  static final int MAX_CHUNKS = 10_000;

  /** Exit status of an interrupted command: 128 + SIGINT. */
  private static final int INTERRUPTED = 130;

  private static final int MAX_DEPTH = 24;

  /**
   * Characters that a script may expand, read or copy while no time passes, beyond twice its files.
   */
  private static final int MAX_CHARACTERS = 1 << 25;

  /** The rest of a suspended command, given the rest of the command inside it. */
  private interface Enclosing {
    ControlFlow finish(Supplier<ControlFlow> inner);
  }

  private final ProcessContext context;

  private final long characterLimit;
  private final NetworkAccess network;
  private final Trap trap;
  private final Interpreter interpreter;
  private final TreeMap<String, String> variables;
  private final Expansion expansion = new Expansion(this);
  private final ShellOutput outputs;
  private final FileTree tree;
  private final StdinReader stdin;

  /** The rest of each command that encloses the current sleep, innermost first. */
  private final List<Enclosing> continuation = new ArrayList<>();

  /** The unsupported commands that were assumed to succeed; empty unless that is allowed. */
  private Optional<List<String>> assumed = Optional.empty();

  /** Present if the caller judges what the script has looked up. */
  private Optional<Lookups> lookups = Optional.empty();

  private List<String> arguments = List.of();
  private boolean strict;
  private int depth;
  private long characters;
  private boolean resumable = true;
  private long untilNanos;
  private long nanos;
  private long wakesNanos = Long.MAX_VALUE;
  private String child = "";
  private int status;
  private ControlFlow end = ControlFlow.NEXT;

  private Shell(ProcessContext context, NetworkAccess network, long untilNanos, long sigtermNanos) {
    this.context = context;
    this.network = network;
    this.characterLimit =
        MAX_CHARACTERS + 2 * context.files().values().stream().mapToLong(String::length).sum();
    this.untilNanos = untilNanos;
    this.trap = new Trap(sigtermNanos);
    this.variables = new TreeMap<>(context.variables());
    this.outputs = new ShellOutput(this);
    this.tree = new FileTree(this, context);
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
    return evaluate(script, context, NetworkAccess.NONE, untilNanos, sigtermNanos);
  }

  /** Evaluates a script whose network tools work. */
  public static Shell evaluate(
      Script script,
      ProcessContext context,
      NetworkAccess network,
      long untilNanos,
      long sigtermNanos) {
    var shell = new Shell(context, network, untilNanos, sigtermNanos);
    shell.start(script);
    return shell;
  }

  /**
   * Evaluates a script as if the context had all files and variables, and records its lookups. It
   * stops at an unsupported command.
   */
  public static Shell evaluate(
      Script script,
      ProcessContext context,
      NetworkAccess network,
      long untilNanos,
      Lookups lookups) {
    var shell = new Shell(context, network, untilNanos, Long.MAX_VALUE);
    shell.lookups = Optional.of(lookups);
    shell.start(script);
    return shell;
  }

  Optional<Lookups> lookups() {
    return lookups;
  }

  /** Evaluates a script to its end. Unsupported commands succeed without output, as in a build. */
  public static Shell evaluateAssuming(Script script, ProcessContext context) {
    var shell = new Shell(context, NetworkAccess.NONE, Long.MAX_VALUE, Long.MAX_VALUE);
    shell.assumed = Optional.of(new ArrayList<>());
    shell.start(script);
    return shell;
  }

  private void start(Script script) {
    tree.advanceTo(context.startedAtNanos());
    end = run(script);
    tree.advanceTo(Long.MAX_VALUE);
  }

  /** Returns the names of the commands that were assumed to succeed, in order. */
  public List<String> assumed() {
    return Collections.unmodifiableList(assumed.orElse(List.of()));
  }

  /** Records that a command is assumed to succeed, and returns whether that is allowed. */
  boolean assume(String name) {
    assumed.ifPresent(names -> names.add(name));
    return assumed.isPresent();
  }

  /** Returns whether a command must not guess about files that only the real image has. */
  boolean needsExactOutput() {
    return assumed.isPresent() || interpreter.writesToPipe();
  }

  /**
   * Continues the evaluation up to a later time, given no new input or signal.
   *
   * @return false if the script must be evaluated from its start instead
   */
  public boolean resume(long laterNanos) {
    if (wakesNanos > laterNanos) {
      return true;
    }
    if (!resumable) {
      return false;
    }
    long goalNanos = wakesNanos;
    Supplier<ControlFlow> rest = () -> waitUntil(goalNanos);
    for (Enclosing command : continuation) {
      Supplier<ControlFlow> inner = rest;
      rest = () -> command.finish(inner);
    }
    continuation.clear();
    wakesNanos = Long.MAX_VALUE;
    untilNanos = laterNanos;
    end = rest.get();
    return true;
  }

  /** Applies a file change that another process made while this one is suspended. */
  public void apply(FileChange change) {
    tree.apply(change);
  }

  /** Passes a command's outcome to {@code rest}: now, or on {@link #resume} if it is suspended. */
  ControlFlow then(ControlFlow flow, UnaryOperator<ControlFlow> rest) {
    if (flow != ControlFlow.SUSPENDED) {
      return rest.apply(flow);
    }
    continuation.add(inner -> then(inner.get(), rest));
    return flow;
  }

  /** Runs {@code rest} once a command has completed normally, now or after a suspension. */
  ControlFlow ifNext(ControlFlow first, Supplier<ControlFlow> rest) {
    return then(first, flow -> flow == ControlFlow.NEXT ? rest.get() : flow);
  }

  /** Runs numbered iterations until one changes the control flow. */
  ControlFlow repeat(int from, int count, IntFunction<ControlFlow> iteration) {
    for (int i = from; i < count; i++) {
      ControlFlow flow = iteration.apply(i);
      if (flow != ControlFlow.NEXT) {
        int next = i + 1;
        return ifNext(flow, () -> repeat(next, count, iteration));
      }
    }
    return ControlFlow.NEXT;
  }

  /** Runs a command and turns its exceptions into messages and exit codes. */
  ControlFlow guarded(Supplier<ControlFlow> command) {
    try {
      ControlFlow flow = command.get();
      if (flow == ControlFlow.SUSPENDED) {
        continuation.add(this::guarded);
      }
      return flow;
    } catch (Expansion.SuspendedException suspended) {
      return ControlFlow.SUSPENDED;
    } catch (FileAccessException denied) {
      return fail(denied);
    } catch (IllegalArgumentException unsupported) {
      return assume("sh") ? ended(0) : reject(unsupported.getMessage(), USAGE_ERROR);
    }
  }

  /** Returns a text after counting it. Past the limit the script stops, as in a busy loop. */
  String counted(String text) {
    characters += text.length();
    if (characters > characterLimit) {
      throw new Expansion.SuspendedException();
    }
    return text;
  }

  ControlFlow fail(FileAccessException denied) {
    printError(denied.getMessage() + "\n");
    return ended(1);
  }

  /** Records that the script is in a construct that saves no continuation. */
  void preventResume() {
    resumable = false;
  }

  /** Returns whether a name or path is a supported executable, which can run without a shell. */
  public static boolean isProgram(String word) {
    return Builtins.isProgram(word);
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
    return nanos;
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
    return wakesNanos;
  }

  /** Returns the command line of the child process that the shell is waiting for, if any. */
  public Optional<String> child() {
    return ended() || unknown() || child.isEmpty() ? Optional.empty() : Optional.of(child);
  }

  /** Records the child process that the shell is about to wait for. */
  void runs(String command) {
    child = command;
  }

  NetworkAccess network() {
    return network;
  }

  ProcessContext context() {
    return context;
  }

  Map<String, String> variables() {
    return variables;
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

  /** Returns the script's current time as absolute virtual time. */
  long nowNanos() {
    return at(nanos);
  }

  private long at(long afterNanos) {
    return context.startedAtNanos() + afterNanos;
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

  /** Sleeps for a duration. */
  ControlFlow sleep(long forNanos) {
    return waitUntil(forNanos > Long.MAX_VALUE - nanos ? Long.MAX_VALUE : nanos + forNanos);
  }

  /**
   * Waits until a time since the start, unless Ctrl-C interrupts.
   *
   * @param goalNanos {@code Long.MAX_VALUE} to wait forever
   */
  ControlFlow waitUntil(long goalNanos) {
    OptionalLong interrupt = stdin.interruptedBefore(goalNanos);
    if (interrupt.isPresent()) {
      advanceTo(interrupt.getAsLong());
      status = INTERRUPTED;
      return ControlFlow.INTERRUPTED;
    }
    if (goalNanos == Long.MAX_VALUE || goalNanos > untilNanos) {
      wakesNanos = goalNanos;
      return ControlFlow.SUSPENDED;
    }
    advanceTo(goalNanos);
    child = "";
    // A shell runs a trap only after the foreground command has finished.
    ControlFlow flow = trap.fire(nanos).map(this::run).orElse(ControlFlow.NEXT);
    return then(flow, outcome -> outcome == ControlFlow.NEXT ? ended(0) : outcome);
  }

  private void advanceTo(long goalNanos) {
    if (goalNanos > nanos) {
      nanos = goalNanos;
      characters = 0;
    }
    tree.advanceTo(nowNanos());
  }

  /** Runs a script in this shell. */
  ControlFlow run(Script script) {
    return interpreter.run(script);
  }

  /**
   * Runs a command whose {@code exit}, variables, options and directory do not affect the caller.
   */
  ControlFlow subshell(Supplier<ControlFlow> command) {
    if (depth == MAX_DEPTH) {
      return reject(Phrase.SHELL_DEPTH.with(), USAGE_ERROR);
    }
    var outerVariables = new TreeMap<>(variables);
    List<String> outerArguments = arguments;
    String outerDirectory = tree.directory();
    boolean outerStrict = strict;
    boolean caughtBefore = trap.caught();
    boolean outerTrap = trap.isSet();
    depth++;
    return then(
        command.get(),
        flow -> {
          depth--;
          variables.clear();
          variables.putAll(outerVariables);
          arguments = outerArguments;
          tree.changeDirectory(outerDirectory);
          strict = outerStrict;
          boolean byOuterTrap = outerTrap && !caughtBefore && trap.caught();
          boolean local =
              flow == ControlFlow.BREAK
                  || flow == ControlFlow.CONTINUE
                  || (flow == ControlFlow.EXIT && !byOuterTrap);
          return local ? ControlFlow.NEXT : flow;
        });
  }

  /** Returns the positional parameters, from {@code $1}. */
  List<String> arguments() {
    return arguments;
  }

  void arguments(List<String> values) {
    arguments = values;
  }

  /** Switches {@code set -e}, with which a failing command ends the script. */
  void strict(boolean on) {
    strict = on;
  }

  boolean isStrict() {
    return strict;
  }

  /** Returns whether there is neither a time limit nor a pending trap. */
  boolean unbounded() {
    return untilNanos == Long.MAX_VALUE && !trap.isSet();
  }

  /**
   * Handles a malformed or unsupported command. It fails in a fully simulated process. A main
   * process keeps running instead, because the command may exist in its image.
   */
  ControlFlow reject(String why, int code) {
    if (!context.fullySimulated() || assumed.isPresent()) {
      return ControlFlow.UNKNOWN;
    }
    printError("sh: " + why + "\n");
    return ended(code);
  }
}
