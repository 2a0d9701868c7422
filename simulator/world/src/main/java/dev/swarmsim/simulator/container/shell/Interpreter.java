package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.phrase.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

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
    return repeat(0, script.steps().size(), i -> step(script, script.steps().get(i)));
  }

  /** Runs numbered iterations until one changes the control flow. */
  private ControlFlow repeat(int from, int count, IntFunction<ControlFlow> iteration) {
    for (int i = from; i < count; i++) {
      ControlFlow flow = iteration.apply(i);
      if (flow != ControlFlow.NEXT) {
        int next = i + 1;
        return ifNext(flow, () -> repeat(next, count, iteration));
      }
    }
    return ControlFlow.NEXT;
  }

  /** Runs {@code rest} once a command has completed normally, now or after a suspension. */
  private ControlFlow ifNext(ControlFlow first, Supplier<ControlFlow> rest) {
    return shell.then(first, flow -> flow == ControlFlow.NEXT ? rest.get() : flow);
  }

  private ControlFlow step(Script script, Script.Step step) {
    boolean skipped =
        switch (step.joint()) {
          case ALWAYS -> false;
          case IF_TRUE -> shell.status() != 0;
          case IF_FALSE -> shell.status() == 0;
        };
    if (skipped) {
      return ControlFlow.NEXT;
    }
    if (++steps > Shell.MAX_STEPS) {
      return ControlFlow.SUSPENDED;
    }
    return ifNext(run(step.command()), () -> checkStatus(script, step));
  }

  private ControlFlow checkStatus(Script script, Script.Step step) {
    if (step.negated()) {
      return shell.ended(shell.status() == 0 ? 1 : 0);
    }
    return strict && shell.status() != 0 && last(script, step)
        ? ControlFlow.EXIT
        : ControlFlow.NEXT;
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
      case ShellCommand.Choice choice -> choice(choice, 0);
      case ShellCommand.Group group ->
          group.subshell() ? shell.runSubshell(group.script()) : run(group.script());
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
    } catch (FileAccessException denied) {
      shell.outputs().print(denied.getMessage() + "\n", OutputTarget.Kind.STDERR, "");
      return shell.ended(1);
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
    return shell.then(
        run(condition),
        flow -> {
          strict = before;
          return flow;
        });
  }

  private ControlFlow loop(ShellCommand.Loop loop) {
    return breakable(
        repeat(
            0, Shell.MAX_STEPS, i -> ifNext(condition(loop.condition()), () -> iteration(loop))));
  }

  private ControlFlow iteration(ShellCommand.Loop loop) {
    if (succeeded(loop.condition()) == loop.until()) {
      return ControlFlow.BREAK;
    }
    return ifNext(
        body(loop.body()),
        () ->
            shell.unbounded() && !strict && InfiniteLoops.is(loop)
                ? ControlFlow.SUSPENDED
                : ControlFlow.NEXT);
  }

  private ControlFlow body(Script body) {
    return shell.then(run(body), flow -> flow == ControlFlow.CONTINUE ? ControlFlow.NEXT : flow);
  }

  private ControlFlow breakable(ControlFlow loop) {
    return shell.then(loop, flow -> flow == ControlFlow.BREAK ? shell.ended(0) : flow);
  }

  private ControlFlow each(ShellCommand.Each each) {
    List<String> values = new ArrayList<>();
    try {
      each.words().forEach(word -> values.addAll(expansion.fields(word)));
    } catch (IllegalArgumentException unsupported) {
      return shell.reject(unsupported.getMessage(), Shell.USAGE_ERROR);
    }
    return breakable(
        repeat(
            0,
            values.size(),
            i -> {
              shell.variables().put(each.name(), values.get(i));
              return body(each.body());
            }));
  }

  private ControlFlow choice(ShellCommand.Choice choice, int index) {
    if (index == choice.branches().size()) {
      shell.ended(0);
      return choice.otherwise().isPresent() ? run(choice.otherwise().get()) : ControlFlow.NEXT;
    }
    ShellCommand.Branch branch = choice.branches().get(index);
    return ifNext(
        condition(branch.condition()),
        () -> succeeded(branch.condition()) ? run(branch.then()) : choice(choice, index + 1));
  }
}
