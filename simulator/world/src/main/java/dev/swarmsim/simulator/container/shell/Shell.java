package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * State of a script evaluated up to a given time.
 *
 * <p>The result depends only on the script, the context and the time. Evaluation is suspended after
 * {@link #MAX_STEPS} commands, which bounds infinite and busy loops. The last {@link #MAX_CHUNKS}
 * chunks of output are kept.
 */
public final class Shell {
  /** Exit status for a syntax error or unsupported arguments. */
  static final int MISUSED = 2;

  /** Maximum number of commands per evaluation. */
  static final int MOST_STEPS = 200_000;

  /** Maximum number of output chunks kept. */
  static final int MOST_LINES = 10_000;

  /** Exit status of an interrupted command: 128 + SIGINT. */
  private static final int INTERRUPTED = 130;

  private final Surroundings around;
  private final long untilNanos;
  private final Trap trap;
  private final Interpreter interpreter;
  private final TreeMap<String, String> variables;
  private final Expansion expansion = new Expansion(this);
  private final Outputs outputs;
  private final FileTree tree;
  private final Typed typed;
  private long nanos;
  private long wakesNanos = Long.MAX_VALUE;
  private String child = "";
  private int status;
  private Flow end = Flow.ON;

  private Shell(Surroundings around, long untilNanos, long sigtermNanos) {
    this.around = around;
    this.untilNanos = untilNanos;
    this.trap = new Trap(sigtermNanos);
    this.variables = new TreeMap<>(around.variables());
    this.outputs = new Outputs(this);
    this.tree = new FileTree(this, around);
    this.interpreter = new Interpreter(this, expansion);
    this.typed = new Typed(this, around.input());
  }

  /**
   * Evaluates a script from its start up to a given time.
   *
   * @param untilNanos time since the start, inclusive
   * @param sigtermNanos time of SIGTERM since the start; {@code Long.MAX_VALUE} for never
   */
  public static Shell walk(Script script, Surroundings around, long untilNanos, long sigtermNanos) {
    var shell = new Shell(around, untilNanos, sigtermNanos);
    shell.tree.pass(around.startedAtNanos());
    shell.end = shell.run(script);
    shell.tree.pass(untilNanos == Long.MAX_VALUE ? untilNanos : shell.at(untilNanos));
    return shell;
  }

  /** Returns whether a name or path is a supported executable, which can run without a shell. */
  public static boolean isProgram(String word) {
    return Builtins.isProgram(word);
  }

  /** Returns whether the script finished within the evaluated time. */
  public boolean ended() {
    return end.goesOn();
  }

  /** Returns whether the script reached an unsupported command. */
  public boolean unknown() {
    return end == Flow.UNKNOWN;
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
    return new TreeMap<>(tree.all());
  }

  /** Returns the script's file changes, oldest first. */
  public List<FileChange> changes() {
    return List.copyOf(tree.own());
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

  Surroundings around() {
    return around;
  }

  Map<String, String> variables() {
    return variables;
  }

  Outputs outputs() {
    return outputs;
  }

  FileTree tree() {
    return tree;
  }

  Trap trap() {
    return trap;
  }

  Typed typed() {
    return typed;
  }

  /** Returns the script's current time as absolute virtual time. */
  long nowNanos() {
    return at(nanos);
  }

  private long at(long afterNanos) {
    return around.startedAtNanos() + afterNanos;
  }

  /** Writes text to a possibly redirected output. */
  void print(String text, Output output) {
    outputs.print(text, output.kind(), expansion.text(output.file()));
  }

  /** Sets the exit status of the current command. */
  Flow ended(int code) {
    status = code & 0xff;
    return Flow.ON;
  }

  /** Sleeps for a duration. */
  Flow sleep(long forNanos) {
    return waitUntil(forNanos > Long.MAX_VALUE - nanos ? Long.MAX_VALUE : nanos + forNanos);
  }

  /**
   * Waits until a time since the start, unless Ctrl-C interrupts.
   *
   * @param goalNanos {@code Long.MAX_VALUE} to wait forever
   */
  Flow waitUntil(long goalNanos) {
    OptionalLong interrupt = typed.interruptedBefore(goalNanos);
    if (interrupt.isPresent()) {
      pass(interrupt.getAsLong());
      status = INTERRUPTED;
      return Flow.INTERRUPTED;
    }
    if (goalNanos == Long.MAX_VALUE || goalNanos > untilNanos) {
      wakesNanos = goalNanos;
      return Flow.STANDS;
    }
    pass(goalNanos);
    child = "";
    // A shell runs a trap only after the foreground command has finished.
    Flow flow = trap.goesOff(nanos).map(this::run).orElse(Flow.ON);
    return flow == Flow.ON ? ended(0) : flow;
  }

  private void pass(long goalNanos) {
    nanos = Math.max(nanos, goalNanos);
    tree.pass(nowNanos());
  }

  /** Runs a script in this shell. */
  Flow run(Script script) {
    return interpreter.run(script);
  }

  /** Enables {@code set -e}: a failing command ends the script. */
  void strict() {
    interpreter.strict();
  }

  /** Returns whether there is neither a time limit nor a pending trap. */
  boolean undisturbed() {
    return untilNanos == Long.MAX_VALUE && !trap.isSet();
  }

  /**
   * Handles a malformed or unsupported command. It fails in a fully simulated process. A main
   * process keeps running instead, because the command may exist in its image.
   */
  Flow refused(String why, int code) {
    if (!around.whole()) {
      return Flow.UNKNOWN;
    }
    outputs.print("sh: " + why + "\n", Output.Kind.STDERR, "");
    return ended(code);
  }
}
