package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads a process's standard input, and runs the prompt loop of an interactive shell. */
final class StdinReader {
  private static final String PROMPT = "/ # ";
  private static final String CONTINUATION_PROMPT = "> ";

  private final Shell shell;
  private final StandardInput input;
  private int read;

  /** The text of a pipe or a redirection, of which each command reads a further part. */
  static final class Pipe {
    private final String text;
    private final boolean isFile;
    private int at;

    Pipe(String text) {
      this(text, false);
    }

    Pipe(String text, boolean isFile) {
      this.text = text;
      this.isFile = isFile;
    }

    boolean isFile() {
      return isFile;
    }

    String rest() {
      String rest = text.substring(at);
      at = text.length();
      return rest;
    }

    /** Passes on the next line, and returns whether a line break has ended it. */
    private boolean line(Consumer<String> taken) {
      int end = text.indexOf('\n', at);
      taken.accept(end < 0 ? rest() : text.substring(at, end));
      at = end < 0 ? at : end + 1;
      return end >= 0;
    }
  }

  /** The pipe that replaces the input, if there is one. */
  private Optional<Pipe> pipe = Optional.empty();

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

  /** Runs a command with a text as its input. */
  ControlFlow piped(String text, Supplier<ControlFlow> command) {
    return piped(Optional.of(new Pipe(text)), command);
  }

  Optional<Pipe> pipe() {
    return pipe;
  }

  ControlFlow piped(Optional<Pipe> source, Supplier<ControlFlow> command) {
    Optional<Pipe> outer = pipe;
    pipe = source;
    return shell
        .continuation()
        .then(
            command.get(),
            flow -> {
              pipe = outer;
              return flow;
            });
  }

  /** Reads to the end of the input, then runs a command on the text. */
  ControlFlow all(Function<String, ControlFlow> command) {
    if (pipe.isPresent()) {
      return command.apply(pipe.get().rest());
    }
    var text = new StringBuilder();
    return shell
        .continuation()
        .ifNext(each(line -> text.append(line).append('\n')), () -> command.apply(text.toString()));
  }

  /** Reads a line. The status is 0, or 1 at end of input. */
  ControlFlow line(Consumer<String> taken) {
    if (pipe.isPresent()) {
      return shell.ended(pipe.get().line(taken) ? 0 : 1);
    } else if (shell.line().isPresent()) {
      throw new IllegalArgumentException(ProgramCall.NO_INPUT);
    }
    if (read == input.pieces().size()) {
      return shell.clock().waitUntil(Long.MAX_VALUE);
    }
    StandardInput.Piece next = input.pieces().get(read);
    ControlFlow waited = shell.clock().waitUntil(next.afterNanos());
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

  /** Copies the input to the output. */
  ControlFlow copy() {
    if (pipe.isPresent()) {
      shell.print(shell.work().counted(pipe.get().rest()));
      return shell.ended(0);
    }
    return each(line -> shell.print(line + "\n"));
  }

  /** Reads all lines. The status is 0. */
  private ControlFlow each(Consumer<String> taken) {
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
    var text = new StringBuilder();
    return shell
        .continuation()
        .then(
            shell.continuation().repeat(0, Integer.MAX_VALUE, _ -> command(text)),
            flow -> flow == ControlFlow.EXIT ? ControlFlow.NEXT : flow);
  }

  /** Adds a line to {@code text} and runs that if it is complete. */
  private ControlFlow command(StringBuilder text) {
    int status = shell.status();
    prompt(text.isEmpty() ? PROMPT : CONTINUATION_PROMPT);
    ControlFlow flow = line(line -> text.append(line).append('\n'));
    boolean over = flow == ControlFlow.NEXT && shell.status() != 0;
    shell.ended(status);
    if (flow == ControlFlow.INTERRUPTED) {
      text.setLength(0);
      return ControlFlow.NEXT;
    }
    if (flow != ControlFlow.NEXT) {
      shell.continuation().preventResume();
      return flow;
    }
    String script = text.toString();
    if (!over && ShellReader.isIncomplete(script)) {
      return ControlFlow.NEXT;
    }
    text.setLength(0);
    return shell
        .continuation()
        .then(
            run(script),
            end -> {
              if (shell.gap().isPresent() && end != ControlFlow.EXIT && input.terminal() && !over) {
                shell.recover();
                return ControlFlow.NEXT;
              } else if (end == ControlFlow.EXIT || (over && end.finished())) {
                return ControlFlow.EXIT;
              }
              return end.finished() ? ControlFlow.NEXT : end;
            });
  }

  private void prompt(String text) {
    if (input.terminal() && pipe.isEmpty()) {
      shell.printError(text);
    }
  }

  private ControlFlow run(String text) {
    try {
      return shell.run(ShellReader.read(text));
    } catch (IllegalArgumentException malformed) {
      return shell.reject(malformed.getMessage());
    }
  }
}
