package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Reads a process's standard input, and runs the prompt loop of an interactive shell. */
final class StdinReader {
  private static final String PROMPT = "/ # ";
  private static final String CONTINUATION_PROMPT = "> ";

  private final Shell shell;
  private final StandardInput input;
  private int read;

  /** Index of the next Ctrl-C, or the number of input events if there is none. Computed lazily. */
  private int interrupt = -1;

  StdinReader(Shell shell, StandardInput input) {
    this.shell = shell;
    this.input = input;
  }

  /**
   * Returns the time of the next Ctrl-C up to {@code goalNanos}, and discards the input before it.
   */
  OptionalLong interruptedBefore(long goalNanos) {
    List<StandardInput.Piece> pieces = input.pieces();
    if (interrupt < read) {
      interrupt = read;
      while (interrupt < pieces.size()
          && !(pieces.get(interrupt) instanceof StandardInput.Interrupt)) {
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
  ControlFlow line(Consumer<String> taken) {
    if (read == input.pieces().size()) {
      return shell.waitUntil(Long.MAX_VALUE);
    }
    StandardInput.Piece next = input.pieces().get(read);
    ControlFlow waited = shell.waitUntil(next.afterNanos());
    if (waited != ControlFlow.NEXT) {
      return waited;
    }
    return switch (next) {
      case StandardInput.Line(long afterNanos, String text) -> {
        read++;
        taken.accept(text);
        yield shell.ended(0);
      }
      case StandardInput.End end -> shell.ended(1);
      case StandardInput.Interrupt interrupt -> ControlFlow.INTERRUPTED;
    };
  }

  /** Reads all lines. The status is 0. */
  ControlFlow each(Consumer<String> taken) {
    while (true) {
      ControlFlow flow = line(taken);
      if (flow != ControlFlow.NEXT) {
        return flow;
      }
      if (shell.status() != 0) {
        return shell.ended(0);
      }
    }
  }

  /** Reads and runs commands. An incomplete command continues on the next line. */
  ControlFlow commands() {
    shell.preventResume();
    var text = new StringBuilder();
    int status = shell.status();
    while (true) {
      prompt(text.isEmpty() ? PROMPT : CONTINUATION_PROMPT);
      ControlFlow flow = line(line -> text.append(line).append('\n'));
      boolean over = flow == ControlFlow.NEXT && shell.status() != 0;
      shell.ended(status);
      if (flow == ControlFlow.INTERRUPTED) {
        text.setLength(0);
        continue;
      }
      if (flow != ControlFlow.NEXT) {
        return flow;
      }
      if (over && text.isEmpty()) {
        return ControlFlow.NEXT;
      }
      if (!over && !finished(text.toString())) {
        continue;
      }
      flow = run(text.toString());
      text.setLength(0);
      status = shell.status();
      if (flow == ControlFlow.EXIT || over) {
        return ControlFlow.NEXT;
      }
      if (!flow.finished()) {
        return flow;
      }
    }
  }

  private void prompt(String text) {
    if (input.terminal()) {
      shell.outputs().print(text, OutputTarget.Kind.STDERR, "");
    }
  }

  private static boolean finished(String text) {
    try {
      ShellReader.read(text);
      return true;
    } catch (IncompleteScriptException more) {
      return false;
    } catch (IllegalArgumentException never) {
      return true;
    }
  }

  private ControlFlow run(String text) {
    try {
      return shell.run(ShellReader.read(text));
    } catch (IllegalArgumentException malformed) {
      return shell.reject(malformed.getMessage(), Shell.USAGE_ERROR);
    }
  }
}
