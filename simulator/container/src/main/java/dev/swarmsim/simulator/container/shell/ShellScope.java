package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.wording.Phrase;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The variables, positional parameters and options of a shell, which a subshell copies. */
final class ShellScope {
  private static final int MAX_DEPTH = 24;

  private final Shell shell;
  private final TreeMap<String, String> variables;
  private List<String> arguments = List.of();
  private boolean strict;
  private int depth;

  ShellScope(Shell shell, Map<String, String> environment) {
    this.shell = shell;
    this.variables = new TreeMap<>(environment);
  }

  Map<String, String> variables() {
    return variables;
  }

  /**
   * Runs a command whose {@code exit}, variables, options and directory do not affect the caller.
   */
  ControlFlow subshell(Supplier<ControlFlow> command) {
    if (depth == MAX_DEPTH) {
      return shell.reject(Phrase.SHELL_DEPTH.with(), Shell.USAGE_ERROR);
    }
    var outerVariables = new TreeMap<>(variables);
    List<String> outerArguments = arguments;
    String outerDirectory = shell.tree().directory();
    boolean outerStrict = strict;
    boolean caughtBefore = shell.trap().caught();
    boolean outerTrap = shell.trap().isSet();
    depth++;
    return shell
        .continuation()
        .then(
            command.get(),
            flow -> {
              depth--;
              variables.clear();
              variables.putAll(outerVariables);
              arguments = outerArguments;
              shell.tree().changeDirectory(outerDirectory);
              strict = outerStrict;
              boolean byOuterTrap = outerTrap && !caughtBefore && shell.trap().caught();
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
}
