package dev.swarmsim.simulator.container.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Executes the lists, loops and conditionals of a script. */
final class Interpreter {

  private static final int MAX_NESTING = 100;

  private final Shell shell;
  private final Continuation continuation;
  private final Expansion expansion;

  private int pipes;
  private int nesting;

  /**
   * The number of running commands after which their line continues, or that are no simple ones.
   */
  private int unfinished;

  /** Like {@link #unfinished}, for the whole script. */
  private int followed;

  /** Whether the status is that of a tested command, which does not end a script (POSIX, set). */
  private boolean statusWasTested;

  Interpreter(Shell shell, Expansion expansion) {
    this.shell = shell;
    this.continuation = shell.continuation();
    this.expansion = expansion;
  }

  boolean writesToPipe() {
    return pipes > 0;
  }

  /** Returns whether nothing follows the running command in its line of text. */
  boolean endsLine() {
    return unfinished == 0;
  }

  /** Returns whether nothing follows the running command at all. */
  boolean endsScript() {
    return followed == 0;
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
    if (!shell.work().step()) {
      return ControlFlow.SUSPENDED;
    }
    boolean last = index == script.steps().size() - 1;
    Supplier<ControlFlow> command =
        () ->
            step.negated()
                ? shell.assuming().observed(() -> nested(step, last))
                : nested(step, last);
    statusWasTested = false;
    ControlFlow flow = exitsOnError() && isTested(script, index) ? tested(command) : command.get();
    return continuation.ifNext(flow, () -> checkStatus(script, index));
  }

  private ControlFlow checkStatus(Script script, int index) {
    Script.Step step = script.steps().get(index);
    statusWasTested = isTested(script, index) || (statusWasTested && isCompound(step.command()));
    if (step.negated()) {
      return shell.ended(shell.status() == 0 ? 1 : 0);
    }
    return exitsOnError() && shell.status() != 0 && !statusWasTested
        ? ControlFlow.EXIT
        : ControlFlow.NEXT;
  }

  private boolean exitsOnError() {
    return shell.scope().has(ShellScope.Option.ERREXIT)
        && !shell.scope().has(ShellScope.Option.TESTED);
  }

  /** Returns whether a step is negated, or stands before {@code &&} or {@code ||}. */
  private static boolean isTested(Script script, int index) {
    int next = index + 1;
    return script.steps().get(index).negated()
        || (next < script.steps().size()
            && script.steps().get(next).joint() != Script.Joint.ALWAYS);
  }

  /** Returns whether a command has the status of the last command in it, in the same shell. */
  private static boolean isCompound(ShellCommand command) {
    return command instanceof ShellCommand.Redirected redirected
        ? isCompound(redirected.command())
        : command instanceof ShellCommand.Loop
            || command instanceof ShellCommand.Each
            || command instanceof ShellCommand.Choice
            || (command instanceof ShellCommand.Group group && !group.subshell());
  }

  private ControlFlow nested(Script.Step step, boolean last) {
    if (nesting == MAX_NESTING) {
      return shell.reject(ShellLine.TOO_DEEP);
    }
    int continues = step.endsLine() && step.command() instanceof ShellCommand.Simple ? 0 : 1;
    int follows = last && step.command() instanceof ShellCommand.Simple ? 0 : 1;
    nesting++;
    unfinished += continues;
    followed += follows;
    return continuation.then(
        run(step.command()),
        flow -> {
          nesting--;
          unfinished -= continues;
          followed -= follows;
          return flow;
        });
  }

  private ControlFlow run(ShellCommand command) {
    return switch (command) {
      case ShellCommand.Simple simple -> simple(simple);
      case ShellCommand.Redirected redirected ->
          shell.guarded(() ->
              shell
                  .outputs()
                  .redirect(redirected.redirections(), expansion, () -> run(redirected.command())));
      case ShellCommand.Pipe pipe -> shell.assuming().observed(() -> pipe(pipe));
      case ShellCommand.Background(var job) when startsDaemon(job) ->
          continuation.ifNext(run(job), () -> shell.ended(0));
      case ShellCommand.Background(var job) ->
          continuation.then(
              job instanceof ShellCommand.Simple simple && shell.line().isEmpty()
                  ? shell.guarded(() -> expanded(simple.words(), shell.commands()::runInBackground))
                  : ControlFlow.UNKNOWN,
              flow ->
                  flow == ControlFlow.UNKNOWN
                      ? shell.reject(
                          shell.line().isPresent()
                              ? "jobs in the background (&) are not supported; omit the &, and type"
                                  + " the next line while this one runs"
                              : "swarmsim runs only sleep in the background")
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

  private boolean startsDaemon(ShellCommand job) {
    if (job instanceof ShellCommand.Redirected redirected) {
      return startsDaemon(redirected.command());
    }
    return job instanceof ShellCommand.Simple simple
        && !simple.words().isEmpty()
        && simple.words().getFirst().parts().size() == 1
        && simple.words().getFirst().parts().getFirst() instanceof Word.Literal name
        && shell.line().filter(line -> line.machine().startsDaemon(name.text())).isPresent();
  }

  private ControlFlow pipe(ShellCommand.Pipe pipe) {
    var text = new StringBuilder();
    int assumed = shell.assumed().size();
    pipes++;
    return continuation.then(
        shell.outputs().capture(text, () -> shell.scope().subshell(() -> run(pipe.writer()))),
        flow -> {
          pipes--;
          // After Ctrl-C, a real reader would already have printed what it had received.
          boolean interrupted =
              flow == ControlFlow.INTERRUPTED
                  && (shell.line().isPresent() || shell.clock().hasDeadline());
          if ((flow != ControlFlow.NEXT && !interrupted) || shell.assumed().size() > assumed) {
            return flow;
          }
          int written = shell.status();
          return continuation.ifNext(
              shell
                  .stdin()
                  .piped(text.toString(), () -> shell.scope().subshell(() -> run(pipe.reader()))),
              () -> {
                if (interrupted
                    || (shell.status() == 0 && shell.scope().has(ShellScope.Option.PIPEFAIL))) {
                  shell.ended(written);
                }
                return flow;
              });
        });
  }

  private ControlFlow simple(ShellCommand.Simple command) {
    List<ShellCommand.Assignment> assignments = command.assignments();
    return shell.guarded(() ->
        expanded(
            command.words(),
            words -> {
              if (words.isEmpty()) {
                return continuation.ifNext(
                    assign(assignments, shell.scope()::set), () -> assigned(assignments));
              } else if (assignments.isEmpty()) {
                return aliased(command, words);
              }
              return shell
                  .scope()
                  .prefixed(variables ->
                      continuation.ifNext(
                          assign(assignments, variables::put), () -> aliased(command, words)));
            }));
  }

  private ControlFlow aliased(ShellCommand.Simple command, List<String> words) {
    boolean typed =
        command
            .words()
            .getFirst()
            .parts()
            .equals(List.of(new Word.Literal(words.getFirst(), false)));
    return typed ? shell.commands().runTyped(words) : shell.commands().run(words);
  }

  private ControlFlow assign(
      List<ShellCommand.Assignment> assignments, BiConsumer<String, String> variables) {
    return continuation.repeat(
        0,
        assignments.size(),
        i ->
            expansion.expandWhole(
                assignments.get(i).value(),
                text -> variables.accept(assignments.get(i).name(), text)));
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
        continuation.repeat(
            0,
            words.size(),
            i ->
                isExported(words.get(i), fields)
                    ? expansion.expandWhole(words.get(i), fields::add)
                    : expansion.expand(words.get(i), fields::addAll)),
        () -> command.apply(fields));
  }

  /** The value in {@code export NAME=$value} is not split. */
  private static boolean isExported(Word word, List<String> before) {
    return !before.isEmpty()
        && before.getFirst().equals("export")
        && word.parts().getFirst() instanceof Word.Literal literal
        && literal.text().matches("(?s)\\w+=.*");
  }

  private boolean succeeded(Script condition) {
    return condition.steps().isEmpty() || shell.status() == 0;
  }

  private ControlFlow condition(Script condition) {
    return tested(() -> shell.assuming().observed(() -> run(condition)));
  }

  /** Runs a command whose status is tested, so that all of it is exempt from {@code set -e}. */
  private ControlFlow tested(Supplier<ControlFlow> command) {
    boolean before = shell.scope().has(ShellScope.Option.TESTED);
    shell.scope().set(ShellScope.Option.TESTED, true);
    return continuation.then(
        command.get(),
        flow -> {
          shell.scope().set(ShellScope.Option.TESTED, before);
          return flow;
        });
  }

  /** A loop has the status of the last command in its body, or 0. */
  private ControlFlow loop(ShellCommand.Loop loop) {
    var status = new AtomicInteger();
    return continuation.then(
        continuation.repeat(
            0,
            Shell.MAX_STEPS,
            _ -> continuation.ifNext(condition(loop.condition()), () -> iteration(loop, status))),
        flow -> flow == ControlFlow.BREAK ? shell.ended(status.get()) : flow);
  }

  private ControlFlow iteration(ShellCommand.Loop loop, AtomicInteger status) {
    if (succeeded(loop.condition()) == loop.until()) {
      return ControlFlow.BREAK;
    }
    status.set(0);
    return continuation.ifNext(
        body(loop.body()),
        () -> {
          status.set(shell.status());
          return shell.clock().unbounded() && !exitsOnError() && InfiniteLoops.is(loop)
              ? ControlFlow.SUSPENDED
              : ControlFlow.NEXT;
        });
  }

  private ControlFlow body(Script body) {
    return continuation.then(
        run(body), flow -> flow == ControlFlow.CONTINUE ? shell.ended(0) : flow);
  }

  private ControlFlow breakable(ControlFlow loop) {
    return continuation.then(loop, flow -> flow == ControlFlow.BREAK ? shell.ended(0) : flow);
  }

  private ControlFlow each(ShellCommand.Each each) {
    return shell.guarded(() -> expanded(each.words(), values -> each(each, values)));
  }

  private ControlFlow each(ShellCommand.Each each, List<String> values) {
    return values.isEmpty()
        ? shell.ended(0)
        : breakable(
            continuation.repeat(
                0,
                values.size(),
                i -> {
                  shell.scope().set(each.name(), values.get(i));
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
