package dev.swarmsim.simulator.container.shell;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The state, positional parameters and options of a shell, which a subshell copies. */
final class ShellScope {
  private static final int MAX_DEPTH = 24;

  /** An option of {@code set}, by its long name. */
  enum Option {
    /** A failing command ends the script. */
    ERREXIT,
    /** No option of {@code set}: it is on in a condition, where {@link #ERREXIT} has no effect. */
    TESTED,
    /** No option of {@code set}: the shell was started as bash. */
    BASH,
    NOUNSET,
    PIPEFAIL,
    XTRACE
  }

  private final Shell shell;
  private ShellState state;

  /** The assignments in front of the running command, which only that sees. */
  private Map<String, String> prefixed = Map.of();

  private String scriptName = "";
  private List<String> arguments = List.of();
  private Set<Option> options = new HashSet<>();
  private int depth;

  ShellScope(Shell shell, ShellState state) {
    this.shell = shell;
    this.state = state;
  }

  ShellState state() {
    return state;
  }

  void state(ShellState other) {
    state = other;
  }

  Optional<String> variable(String name) {
    return Optional.ofNullable(prefixed.get(name))
        .or(() -> name.equals("PWD") ? Optional.of(state.directory()) : state.variable(name));
  }

  void set(String name, String value) {
    state.set(name, value);
  }

  /** Returns the characters at which words are split. */
  String separators() {
    return variable("IFS").orElse(" \t\n");
  }

  /** Returns a copy of the variables that a program gets. */
  SortedMap<String, String> environment() {
    SortedMap<String, String> environment = state.environment();
    environment.putAll(prefixed);
    return environment;
  }

  /** Runs a command with further variables, which it may add to the given map. */
  ControlFlow prefixed(Function<Map<String, String>, ControlFlow> command) {
    Map<String, String> outer = prefixed;
    prefixed = new TreeMap<>(outer);
    Map<String, String> inner = prefixed;
    return shell
        .continuation()
        .then(
            shell.guarded(() -> command.apply(inner)),
            flow -> {
              prefixed = outer;
              return flow;
            });
  }

  /** Runs a script in a new shell, which has only the exported variables. */
  ControlFlow child(String name, List<String> values, Supplier<ControlFlow> script) {
    return subshell(() -> {
      state = state.child(environment());
      prefixed = Map.of();
      scriptName = name;
      arguments = values;
      options.clear();
      return script.get();
    });
  }

  /**
   * Runs a command whose {@code exit}, variables, options and directory do not affect the caller.
   */
  ControlFlow subshell(Supplier<ControlFlow> command) {
    if (depth == MAX_DEPTH) {
      return shell.reject(ShellLine.TOO_DEEP);
    }
    ShellState outerState = state;
    Map<String, String> outerPrefixed = prefixed;
    String outerName = scriptName;
    List<String> outerArguments = arguments;
    Set<Option> outerOptions = options;
    boolean caughtBefore = shell.trap().caught();
    boolean outerTrap = shell.trap().isSet();
    state = state.copy();
    options = new HashSet<>(options);
    depth++;
    return shell
        .continuation()
        .then(
            command.get(),
            flow -> {
              depth--;
              state = outerState;
              prefixed = outerPrefixed;
              scriptName = outerName;
              arguments = outerArguments;
              options = outerOptions;
              boolean byOuterTrap = outerTrap && !caughtBefore && shell.trap().caught();
              boolean local =
                  flow == ControlFlow.BREAK
                      || flow == ControlFlow.CONTINUE
                      || (flow == ControlFlow.EXIT && !byOuterTrap);
              return local ? ControlFlow.NEXT : flow;
            });
  }

  boolean isSubshell() {
    return depth > 0;
  }

  /** Returns {@code $0}. */
  String scriptName() {
    return scriptName.isEmpty() ? shell.name() : scriptName;
  }

  /** Returns the positional parameters, from {@code $1}. */
  List<String> arguments() {
    return arguments;
  }

  void set(Option option, boolean on) {
    if (on) {
      options.add(option);
    } else {
      options.remove(option);
    }
  }

  boolean has(Option option) {
    return options.contains(option);
  }
}
