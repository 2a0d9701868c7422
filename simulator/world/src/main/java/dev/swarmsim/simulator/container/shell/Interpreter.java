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

  Flow run(Script script) {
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
      Flow flow = ++steps > Shell.MOST_STEPS ? Flow.STANDS : run(step.command());
      if (flow != Flow.ON) {
        return flow;
      }
      if (step.negated()) {
        shell.ended(shell.status() == 0 ? 1 : 0);
      } else if (strict && shell.status() != 0 && last(script, step)) {
        return Flow.EXIT;
      }
    }
    return Flow.ON;
  }

  /**
   * Returns whether a step is the last of its and-or list, so that {@code set -e} applies to it.
   */
  private static boolean last(Script script, Script.Step step) {
    int next = script.steps().indexOf(step) + 1;
    return next == script.steps().size() || script.steps().get(next).joint() == Script.Joint.ALWAYS;
  }

  private Flow run(Command command) {
    return switch (command) {
      case Command.Simple simple -> simple(simple);
      case Command.Loop loop -> loop(loop);
      case Command.Each each -> each(each);
      case Command.Choice choice -> choice(choice);
      case Command.Group group -> {
        Flow flow = run(group.script());
        yield group.apart() && flow == Flow.EXIT ? Flow.ON : flow;
      }
    };
  }

  private Flow simple(Command.Simple command) {
    try {
      for (Command.Assignment assignment : command.assignments()) {
        shell.variables().put(assignment.name(), expansion.text(assignment.value()));
      }
      List<String> words = new ArrayList<>();
      command.words().forEach(word -> words.addAll(expansion.fields(word)));
      if (words.isEmpty()) {
        return shell.ended(0);
      }
      Flow flow = builtins.run(words, command.output());
      return flow == Flow.UNKNOWN ? unknown(words) : flow;
    } catch (IllegalArgumentException notUnderstood) {
      return shell.refused(notUnderstood.getMessage(), Shell.MISUSED);
    }
  }

  private Flow unknown(List<String> words) {
    return Builtins.known(words.getFirst())
        ? shell.refused(Phrase.SHELL_ARGUMENTS.with(words.getFirst()), Shell.MISUSED)
        : shell.refused(words.getFirst() + ": not found", NOT_FOUND);
  }

  private boolean asked(Script condition) {
    return condition.steps().isEmpty() || shell.status() == 0;
  }

  /** Runs a condition, which is exempt from {@code set -e}. */
  private Flow condition(Script condition) {
    boolean before = strict;
    strict = false;
    Flow flow = run(condition);
    strict = before;
    return flow;
  }

  private Flow loop(Command.Loop loop) {
    while (true) {
      Flow asking = condition(loop.condition());
      if (asking != Flow.ON) {
        return asking;
      }
      if (asked(loop.condition()) == loop.until()) {
        return shell.ended(0);
      }
      Flow flow = run(loop.body());
      if (flow == Flow.BREAK) {
        return shell.ended(0);
      }
      if (flow != Flow.ON && flow != Flow.CONTINUE) {
        return flow;
      }
      if (shell.undisturbed() && !strict && Endless.is(loop)) {
        return Flow.STANDS;
      }
    }
  }

  private Flow each(Command.Each each) {
    List<String> values = new ArrayList<>();
    each.words().forEach(word -> values.addAll(expansion.fields(word)));
    for (String value : values) {
      shell.variables().put(each.name(), value);
      Flow flow = run(each.body());
      if (flow == Flow.BREAK) {
        return shell.ended(0);
      }
      if (flow != Flow.ON && flow != Flow.CONTINUE) {
        return flow;
      }
    }
    return Flow.ON;
  }

  private Flow choice(Command.Choice choice) {
    for (Command.Branch branch : choice.branches()) {
      Flow asking = condition(branch.condition());
      if (asking != Flow.ON) {
        return asking;
      }
      if (asked(branch.condition())) {
        return run(branch.then());
      }
    }
    shell.ended(0);
    return choice.otherwise().isPresent() ? run(choice.otherwise().get()) : Flow.ON;
  }
}
