package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.shell.NetworkAccess;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.shell.ShellReader;
import dev.swarmsim.simulator.container.utility.Utilities;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Model of a container's command: its exit time, exit code, output and file changes.
 *
 * <p>A command is an argument list or {@code sh -c SCRIPT} (also bash, ash), evaluated by {@link
 * dev.swarmsim.simulator.container.shell}. A {@link ProgramRule} decides what happens at an
 * unsupported command.
 */
public final class CommandModel {
  private static final Pattern SHELL = Pattern.compile("(/bin/|/usr/bin/)?(sh|bash|ash)");
  private static final long FOREVER = Long.MAX_VALUE;
  private static final Script NOTHING = new Script(List.of());

  /** Empty if there is no command. */
  private final Optional<Script> script;

  private final ProcessContext context;
  private final NetworkAccess network;
  private final boolean init;
  private final long sigtermNanos;
  private final ProgramRule programRule;

  private CommandModel(
      Optional<Script> script,
      ProcessContext context,
      NetworkAccess network,
      boolean init,
      long sigtermNanos,
      ProgramRule programRule) {
    this.programRule = programRule;
    this.script = script;
    this.context = context;
    this.network = network;
    this.init = init;
    this.sigtermNanos = sigtermNanos;
  }

  /**
   * The exit of a command.
   *
   * @param afterNanos time since the start
   * @param code the exit code
   */
  public record End(long afterNanos, int code) {}

  /** Models a container's command in the given context. */
  static CommandModel of(ContainerSpec spec, ProcessContext context, ProgramRule programRule) {
    List<String> words = evaluatedWords(spec, programRule.role());
    Optional<Script> script =
        Optional.of(words).filter(given -> !given.isEmpty()).map(Script::ofWords);
    return new CommandModel(
        script, context, NetworkAccess.NONE, spec.getInit(), FOREVER, programRule);
  }

  /** Models an argument list in an empty context. */
  public static CommandModel of(List<String> words) {
    return of(
        ContainerSpec.newBuilder().addAllArgs(words).build(),
        new ProcessContext("", Map.of(), Map.of(), Utilities.ANY_IMAGE),
        ProgramRule.DEFAULT);
  }

  /** Returns a container's command and arguments; empty if it uses the image's default. */
  public static List<String> words(ContainerSpec spec) {
    var words = new ArrayList<>(spec.getCommandList());
    words.addAll(spec.getArgsList());
    return words;
  }

  /** Returns the words that are evaluated for a container; empty for an image's own server. */
  static List<String> evaluatedWords(ContainerSpec spec, ProgramRule.Role role) {
    List<String> words = isShell(spec) ? List.of("sh") : words(spec);
    return words.isEmpty() && role == ProgramRule.Role.TASK
        ? List.of(ProgramRules.DEFAULT_COMMAND)
        : words;
  }

  /** Returns whether a container runs a shell or {@code cat} with standard input open. */
  static boolean isInteractive(ContainerSpec spec) {
    return spec.getOpenStdin() && (isShell(spec) || words(spec).equals(List.of("cat")));
  }

  /**
   * Returns whether the command is an interactive shell, which is assumed for an image that has a
   * terminal and no command.
   */
  private static boolean isShell(ContainerSpec spec) {
    List<String> words = words(spec);
    return words.isEmpty()
        ? spec.getOpenStdin() && spec.getTty()
        : spec.getOpenStdin()
            && SHELL.matcher(words.getFirst()).matches()
            && words.stream().skip(1).allMatch(word -> word.matches("-[il]"));
  }

  /** Parses an argument list; empty if it is empty or has unsupported syntax. */
  static Optional<Script> script(List<String> words) {
    if (words.isEmpty()) {
      return Optional.empty();
    }
    if (words.size() >= 3
        && SHELL.matcher(words.getFirst()).matches()
        && words.get(1).matches("-[eux]*c")) {
      return read(words.get(1).contains("e") ? "set -e; " + words.get(2) : words.get(2));
    }
    return Optional.of(Script.ofWords(words));
  }

  private static Optional<Script> read(String text) {
    try {
      return Optional.of(ShellReader.read(text));
    } catch (IllegalArgumentException notUnderstood) {
      return Optional.empty();
    }
  }

  /** Returns the exit; empty if the command runs forever. */
  public Optional<End> end() {
    return ended().map(shell -> new End(shell.nanos(), shell.status()));
  }

  /** Returns the shell's final state; empty if the command runs forever. */
  Optional<Shell> ended() {
    return evaluate(FOREVER).filter(Shell::ended);
  }

  /**
   * Returns a copy that receives SIGTERM.
   *
   * @param afterNanos time of the signal since the start
   */
  CommandModel withSigterm(long afterNanos) {
    return new CommandModel(script, context, network, init, afterNanos, programRule);
  }

  /** Returns the exit that follows a SIGTERM {@code trap}; empty if there is none. */
  Optional<End> exitAfterTrap() {
    return evaluate(FOREVER)
        .filter(shell -> shell.caught() && shell.ended())
        .map(shell -> new End(shell.nanos(), shell.status()));
  }

  /**
   * Returns whether SIGTERM has no default effect: the kernel does not deliver it to a container's
   * PID 1 unless that has a handler.
   */
  public boolean ignoresSigterm() {
    return !init && evaluate(FOREVER).filter(shell -> !shell.unknown()).isPresent();
  }

  /** Returns a copy whose network tools work. */
  CommandModel with(NetworkAccess access) {
    return new CommandModel(script, context, access, init, sigtermNanos, programRule);
  }

  /** Returns a copy that runs without an init process. */
  CommandModel withoutInit() {
    return new CommandModel(script, context, network, false, sigtermNanos, programRule);
  }

  /** Returns the lines printed up to a time since the start. */
  public List<Printed> prints(long untilNanos) {
    return evaluate(untilNanos).map(Shell::lines).orElse(List.of());
  }

  /** Returns the file contents by path at a time since the start. */
  public Map<String, String> files(long untilNanos) {
    return evaluate(untilNanos)
        .orElseGet(() -> Shell.evaluate(NOTHING, context, untilNanos, FOREVER))
        .files();
  }

  /** Returns the file changes up to a time since the start, oldest first. */
  List<FileChange> changes(long untilNanos) {
    return evaluate(untilNanos).map(shell -> shell.changesAfter(0)).orElse(List.of());
  }

  /** Evaluates the command up to a time since the start; empty if there is none. */
  Optional<Shell> evaluate(long untilNanos) {
    return script.map(
        read -> Shell.evaluate(read, context, network, untilNanos, sigtermNanos, programRule));
  }
}
