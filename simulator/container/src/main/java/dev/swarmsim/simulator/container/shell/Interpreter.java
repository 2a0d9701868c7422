package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.wording.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Executes the lists, loops and conditionals of a script. */
final class Interpreter {
  private static final int NOT_FOUND = 127;
  private static final int MAX_NESTING = 100;

  private final Shell shell;
  private final Continuation continuation;
  private final Expansion expansion;
  private final Builtins builtins;
  private int steps;
  private int pipes;
  private int nesting;

  Interpreter(Shell shell, Expansion expansion) {
    this.shell = shell;
    this.continuation = shell.continuation();
    this.expansion = expansion;
    this.builtins = new Builtins(shell);
  }

  boolean writesToPipe() {
    return pipes > 0;
  }

  ControlFlow run(Script script) {
    return continuation.repeat(0, script.steps().size(), i -> step(script, i));
  }

  private ControlFlow step(Script script, int index) {
    Script.Step step = script.steps().get(index);
    if (step.joint() != Script.Joint.ALWAYS) {
      shell.assuming().readStatus();
    }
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
    ControlFlow flow =
        step.negated()
            ? shell.assuming().observed(() -> nested(step.command()))
            : nested(step.command());
    return continuation.ifNext(flow, () -> checkStatus(script, index));
  }

  private ControlFlow checkStatus(Script script, int index) {
    if (script.steps().get(index).negated()) {
      return shell.ended(shell.status() == 0 ? 1 : 0);
    }
    return shell.scope().isStrict() && shell.status() != 0 && last(script, index)
        ? ControlFlow.EXIT
        : ControlFlow.NEXT;
  }

  /**
   * Returns whether a step is the last of its and-or list, so that {@code set -e} applies to it.
   */
  private static boolean last(Script script, int index) {
    int next = index + 1;
    return next == script.steps().size() || script.steps().get(next).joint() == Script.Joint.ALWAYS;
  }

  private ControlFlow nested(ShellCommand command) {
    if (nesting == MAX_NESTING) {
      return shell.reject(Phrase.SHELL_DEPTH.with(), Shell.USAGE_ERROR);
    }
    nesting++;
    return continuation.then(
        run(command),
        flow -> {
          nesting--;
          return flow;
        });
  }

  private ControlFlow run(ShellCommand command) {
    return switch (command) {
      case ShellCommand.Simple simple -> simple(simple);
      case ShellCommand.Redirected redirected ->
          shell.guarded(
              () ->
                  shell
                      .outputs()
                      .redirect(
                          redirected.redirections(), expansion, () -> run(redirected.command())));
      case ShellCommand.Pipe pipe -> shell.assuming().observed(() -> pipe(pipe));
      case ShellCommand.Background(var job) ->
          continuation.then(
              job instanceof ShellCommand.Simple simple
                  ? shell.guarded(() -> expanded(simple.words(), builtins::runInBackground))
                  : ControlFlow.UNKNOWN,
              flow ->
                  flow == ControlFlow.UNKNOWN
                      ? shell.reject(
                          "swarmsim runs only sleep in the background", Shell.USAGE_ERROR)
                      : flow);
      case ShellCommand.Loop loop -> loop(loop);
      case ShellCommand.Each each -> each(each);
      case ShellCommand.Choice choice -> choice(choice, 0);
      case ShellCommand.Group group ->
          group.subshell()
              ? shell.scope().subshell(() -> run(group.script()))
              : run(group.script());
    };
  }

  private ControlFlow pipe(ShellCommand.Pipe pipe) {
    var text = new StringBuilder();
    int assumed = shell.assumed().size();
    pipes++;
    return continuation.then(
        shell.outputs().capture(text, () -> shell.scope().subshell(() -> run(pipe.writer()))),
        flow -> {
          pipes--;
          if (flow != ControlFlow.NEXT || shell.assumed().size() > assumed) {
            return flow;
          }
          return shell
              .stdin()
              .piped(text.toString(), () -> shell.scope().subshell(() -> run(pipe.reader())));
        });
  }

  private ControlFlow simple(ShellCommand.Simple command) {
    List<ShellCommand.Assignment> assignments = command.assignments();
    return shell.guarded(
        () ->
            continuation.ifNext(
                continuation.repeat(0, assignments.size(), i -> assign(assignments.get(i))),
                () ->
                    expanded(
                        command.words(),
                        words -> words.isEmpty() ? assigned(assignments) : execute(words))));
  }

  private ControlFlow assign(ShellCommand.Assignment assignment) {
    return expansion.expandWhole(
        assignment.value(), text -> shell.scope().variables().put(assignment.name(), text));
  }

  /** Assignments alone have the status of their last command substitution, or 0. */
  private ControlFlow assigned(List<ShellCommand.Assignment> assignments) {
    boolean substituted =
        assignments.stream()
            .flatMap(assignment -> assignment.value().parts().stream())
            .anyMatch(Word.Substitution.class::isInstance);
    return substituted ? ControlFlow.NEXT : shell.ended(0);
  }

  private ControlFlow expanded(List<Word> words, Function<List<String>, ControlFlow> command) {
    List<String> fields = new ArrayList<>();
    return continuation.ifNext(
        continuation.repeat(0, words.size(), i -> expansion.expand(words.get(i), fields::addAll)),
        () -> command.apply(fields));
  }

  private ControlFlow execute(List<String> words) {
    ControlFlow flow = builtins.run(words);
    if (!shell.isBuild() && !shell.context().fullySimulated()) {
      // Also after a suspension, so that a resumed script decides as one that is evaluated again.
      return continuation.then(
          flow, end -> end == ControlFlow.UNKNOWN ? shell.assuming().unknown(words) : end);
    }
    return flow == ControlFlow.UNKNOWN ? unknown(words) : flow;
  }

  private ControlFlow unknown(List<String> words) {
    if (shell.assume(words.getFirst())) {
      return shell.ended(0);
    }
    return Builtins.known(words.getFirst())
        ? shell.reject(Phrase.SHELL_ARGUMENTS.with(words.getFirst()), Shell.USAGE_ERROR)
        : shell.reject(words.getFirst() + ": not found", NOT_FOUND);
  }

  private boolean succeeded(Script condition) {
    return condition.steps().isEmpty() || shell.status() == 0;
  }

  /** Runs a condition, which is exempt from {@code set -e}. */
  private ControlFlow condition(Script condition) {
    boolean before = shell.scope().isStrict();
    shell.scope().strict(false);
    return continuation.then(
        shell.assuming().observed(() -> run(condition)),
        flow -> {
          shell.scope().strict(before);
          return flow;
        });
  }

  private ControlFlow loop(ShellCommand.Loop loop) {
    return breakable(
        continuation.repeat(
            0,
            Shell.MAX_STEPS,
            i -> continuation.ifNext(condition(loop.condition()), () -> iteration(loop))));
  }

  private ControlFlow iteration(ShellCommand.Loop loop) {
    if (succeeded(loop.condition()) == loop.until()) {
      return ControlFlow.BREAK;
    }
    return continuation.ifNext(
        body(loop.body()),
        () ->
            shell.clock().unbounded() && !shell.scope().isStrict() && InfiniteLoops.is(loop)
                ? ControlFlow.SUSPENDED
                : ControlFlow.NEXT);
  }

  private ControlFlow body(Script body) {
    return continuation.then(
        run(body), flow -> flow == ControlFlow.CONTINUE ? ControlFlow.NEXT : flow);
  }

  private ControlFlow breakable(ControlFlow loop) {
    return continuation.then(loop, flow -> flow == ControlFlow.BREAK ? shell.ended(0) : flow);
  }

  private ControlFlow each(ShellCommand.Each each) {
    return shell.guarded(() -> expanded(each.words(), values -> each(each, values)));
  }

  private ControlFlow each(ShellCommand.Each each, List<String> values) {
    return breakable(
        continuation.repeat(
            0,
            values.size(),
            i -> {
              shell.scope().variables().put(each.name(), values.get(i));
              return body(each.body());
            }));
  }

  private ControlFlow choice(ShellCommand.Choice choice, int index) {
    if (index == choice.branches().size()) {
      shell.ended(0);
      return choice.otherwise().isPresent() ? run(choice.otherwise().get()) : ControlFlow.NEXT;
    }
    ShellCommand.Branch branch = choice.branches().get(index);
    return continuation.ifNext(
        condition(branch.condition()),
        () -> succeeded(branch.condition()) ? run(branch.then()) : choice(choice, index + 1));
  }
}
