package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * The commands that a program such as {@code env}, {@code timeout} or {@code xargs} starts.
 *
 * @param command returns the words of the command with an index from 0 to {@code count - 1}
 * @param variables the variables that the commands get in addition to the exported ones
 * @param timeoutNanos the time after which the commands are interrupted; 0 for never
 * @param exitCode turns the exit code of a command that has failed into that of the program
 */
public record Launch(
    int count,
    IntFunction<List<String>> command,
    Map<String, String> variables,
    long timeoutNanos,
    IntUnaryOperator exitCode) {
  private static final int TIMED_OUT = 124;

  /** BusyBox's {@code timeout} becomes the command, which SIGTERM then ends. */
  private static final int TERMINATED = 143;

  /** Returns the launch of one command, whose exit code is that of the program. */
  public static Launch of(List<String> words, Map<String, String> variables, long timeoutNanos) {
    return new Launch(1, _ -> words, variables, timeoutNanos, code -> code);
  }

  ControlFlow run(Shell shell) {
    return timeoutNanos == 0
        ? runAll(shell)
        : shell
            .clock()
            .limited(
                timeoutNanos,
                () -> runAll(shell),
                () -> shell.ended(shell.toolset() == Toolset.GNU ? TIMED_OUT : TERMINATED));
  }

  private ControlFlow runAll(Shell shell) {
    var status = new AtomicInteger();
    IntFunction<ControlFlow> one =
        i ->
            shell
                .continuation()
                .ifNext(
                    shell.scope().subshell(() -> runOne(shell, i)),
                    () -> {
                      status.set(
                          shell.status() == 0 ? status.get() : exitCode.applyAsInt(shell.status()));
                      return ControlFlow.NEXT;
                    });
    return shell
        .continuation()
        .ifNext(shell.continuation().repeat(0, count, one), () -> shell.ended(status.get()));
  }

  private ControlFlow runOne(Shell shell, int index) {
    shell.scope().set(ShellScope.Option.XTRACE, false);
    return shell
        .scope()
        .prefixed(prefixed -> {
          prefixed.putAll(variables);
          return shell.run(Script.ofWords(command.apply(index)));
        });
  }
}
