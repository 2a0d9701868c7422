package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.phrase.Phrase;
import java.util.ArrayList;
import java.util.List;

/** Executes the lists, loops and conditionals of a script. */
final class Interpreter {
  private static final int NOT_FOUND = 127;

  private final Shell shell;
  private final Expansion expansion;
  private final Builtins builtins;
  private int steps;
  private boolean strict;

  Interpreter(Shell shell, Expansion expansion) {
    this.shell = shell;
    this.expansion = expansion;
    this.builtins = new Builtins(shell);
  }

  /** Enables {@code set -e}: a failing command ends the script. */
  void strict() {
    strict = true;
  }

  ControlFlow run(Script script) {
    for (Script.Step step : script.steps()) {
      boolean skipped =
          switch (step.joint()) {
            case ALWAYS -> false;
            case IF_TRUE -> shell.status() != 0;
            case IF_FALSE -> shell.status() == 0;
          };
      if (skipped) {
        continue;
      }
      ControlFlow flow = ++steps > Shell.MAX_STEPS ? ControlFlow.SUSPENDED : run(step.command());
      if (flow != ControlFlow.NEXT) {
        return flow;
      }
      if (step.negated()) {
        shell.ended(shell.status() == 0 ? 1 : 0);
      } else if (strict && shell.status() != 0 && last(script, step)) {
        return ControlFlow.EXIT;
      }
    }
    return ControlFlow.NEXT;
  }

  /**
   * Returns whether a step is the last of its and-or list, so that {@code set -e} applies to it.
   */
  private static boolean last(Script script, Script.Step step) {
    int next = script.steps().indexOf(step) + 1;
    return next == script.steps().size() || script.steps().get(next).joint() == Script.Joint.ALWAYS;
  }

  private ControlFlow run(ShellCommand command) {
    return switch (command) {
      case ShellCommand.Simple simple -> simple(simple);
      case ShellCommand.Loop loop -> loop(loop);
      case ShellCommand.Each each -> each(each);
      case ShellCommand.Choice choice -> choice(choice);
      case ShellCommand.Group group -> {
        ControlFlow flow = run(group.script());
        yield group.subshell() && flow == ControlFlow.EXIT ? ControlFlow.NEXT : flow;
      }
    };
  }

  private ControlFlow simple(ShellCommand.Simple command) {
    try {
      for (ShellCommand.Assignment assignment : command.assignments()) {
        shell.variables().put(assignment.name(), expansion.text(assignment.value()));
      }
      List<String> words = new ArrayList<>();
      command.words().forEach(word -> words.addAll(expansion.fields(word)));
      if (words.isEmpty()) {
        return shell.ended(0);
      }
      ControlFlow flow = builtins.run(words, command.output());
      return flow == ControlFlow.UNKNOWN ? unknown(words) : flow;
    } catch (IllegalArgumentException notUnderstood) {
      return shell.reject(notUnderstood.getMessage(), Shell.USAGE_ERROR);
    }
  }

  private ControlFlow unknown(List<String> words) {
    return Builtins.known(words.getFirst())
        ? shell.reject(Phrase.SHELL_ARGUMENTS.with(words.getFirst()), Shell.USAGE_ERROR)
        : shell.reject(words.getFirst() + ": not found", NOT_FOUND);
  }

  private boolean succeeded(Script condition) {
    return condition.steps().isEmpty() || shell.status() == 0;
  }

  /** Runs a condition, which is exempt from {@code set -e}. */
  private ControlFlow condition(Script condition) {
    boolean before = strict;
    strict = false;
    ControlFlow flow = run(condition);
    strict = before;
    return flow;
  }

  private ControlFlow loop(ShellCommand.Loop loop) {
    while (true) {
      ControlFlow conditionFlow = condition(loop.condition());
      if (conditionFlow != ControlFlow.NEXT) {
        return conditionFlow;
      }
      if (succeeded(loop.condition()) == loop.until()) {
        return shell.ended(0);
      }
      ControlFlow flow = run(loop.body());
      if (flow == ControlFlow.BREAK) {
        return shell.ended(0);
      }
      if (flow != ControlFlow.NEXT && flow != ControlFlow.CONTINUE) {
        return flow;
      }
      if (shell.unbounded() && !strict && InfiniteLoops.is(loop)) {
        return ControlFlow.SUSPENDED;
      }
    }
  }

  private ControlFlow each(ShellCommand.Each each) {
    List<String> values = new ArrayList<>();
    each.words().forEach(word -> values.addAll(expansion.fields(word)));
    for (String value : values) {
      shell.variables().put(each.name(), value);
      ControlFlow flow = run(each.body());
      if (flow == ControlFlow.BREAK) {
        return shell.ended(0);
      }
      if (flow != ControlFlow.NEXT && flow != ControlFlow.CONTINUE) {
        return flow;
      }
    }
    return ControlFlow.NEXT;
  }

  private ControlFlow choice(ShellCommand.Choice choice) {
    for (ShellCommand.Branch branch : choice.branches()) {
      ControlFlow conditionFlow = condition(branch.condition());
      if (conditionFlow != ControlFlow.NEXT) {
        return conditionFlow;
      }
      if (succeeded(branch.condition())) {
        return run(branch.then());
      }
    }
    shell.ended(0);
    return choice.otherwise().isPresent() ? run(choice.otherwise().get()) : ControlFlow.NEXT;
  }
}
