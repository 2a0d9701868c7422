package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Reads a process's standard input, and runs the prompt loop of an interactive shell. */
final class Typed {
  private static final String PROMPT = "/ # ";
  private static final String GOES_ON = "> ";

  private final Shell shell;
  private final Input input;
  private int read;

  /** Index of the next Ctrl-C, or the number of input events if there is none. Computed lazily. */
  private int interrupt = -1;

  Typed(Shell shell, Input input) {
    this.shell = shell;
    this.input = input;
  }

  /**
   * Returns the time of the next Ctrl-C up to {@code goalNanos}, and discards the input before it.
   */
  OptionalLong interruptedBefore(long goalNanos) {
    List<Input.Piece> pieces = input.pieces();
    if (interrupt < read) {
      interrupt = read;
      while (interrupt < pieces.size() && !(pieces.get(interrupt) instanceof Input.Interrupt)) {
        interrupt++;
      }
    }
    if (interrupt == pieces.size() || pieces.get(interrupt).afterNanos() > goalNanos) {
      return OptionalLong.empty();
    }
    read = interrupt + 1;
    return OptionalLong.of(pieces.get(interrupt).afterNanos());
  }

  /** Reads a line. The status is 0, or 1 at end of input. */
  Flow line(Consumer<String> taken) {
    if (read == input.pieces().size()) {
      return shell.waitUntil(Long.MAX_VALUE);
    }
    Input.Piece next = input.pieces().get(read);
    Flow waited = shell.waitUntil(next.afterNanos());
    if (waited != Flow.ON) {
      return waited;
    }
    return switch (next) {
      case Input.Line(long afterNanos, String text) -> {
        read++;
        taken.accept(text);
        yield shell.ended(0);
      }
      case Input.End end -> shell.ended(1);
      case Input.Interrupt interrupt -> Flow.INTERRUPTED;
    };
  }

  /** Reads all lines. The status is 0. */
  Flow each(Consumer<String> taken) {
    while (true) {
      Flow flow = line(taken);
      if (flow != Flow.ON) {
        return flow;
      }
      if (shell.status() != 0) {
        return shell.ended(0);
      }
    }
  }

  /** Reads and runs commands. An incomplete command continues on the next line. */
  Flow commands() {
    var text = new StringBuilder();
    int status = shell.status();
    while (true) {
      prompt(text.isEmpty() ? PROMPT : GOES_ON);
      Flow flow = line(line -> text.append(line).append('\n'));
      boolean over = flow == Flow.ON && shell.status() != 0;
      shell.ended(status);
      if (flow == Flow.INTERRUPTED) {
        text.setLength(0);
        continue;
      }
      if (flow != Flow.ON) {
        return flow;
      }
      if (over && text.isEmpty()) {
        return Flow.ON;
      }
      if (!over && !finished(text.toString())) {
        continue;
      }
      flow = run(text.toString());
      text.setLength(0);
      status = shell.status();
      if (flow == Flow.EXIT || over) {
        return Flow.ON;
      }
      if (!flow.goesOn()) {
        return flow;
      }
    }
  }

  private void prompt(String text) {
    if (input.terminal()) {
      shell.outputs().print(text, Output.Kind.STDERR, "");
    }
  }

  private static boolean finished(String text) {
    try {
      ShellReader.read(text);
      return true;
    } catch (UnfinishedException more) {
      return false;
    } catch (IllegalArgumentException never) {
      return true;
    }
  }

  private Flow run(String text) {
    try {
      return shell.run(ShellReader.read(text));
    } catch (IllegalArgumentException malformed) {
      return shell.refused(malformed.getMessage(), Shell.MISUSED);
    }
  }
}
