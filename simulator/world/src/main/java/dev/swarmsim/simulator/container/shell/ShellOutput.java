package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.files.FileChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Collects a script's output in chunks, one per write. */
final class ShellOutput {
  private static final int STREAMS = 2;

  private final Shell shell;
  private final Deque<Printed> pieces = new ArrayDeque<>();
  private long printed;
  private Optional<StringBuilder> capture = Optional.empty();

  ShellOutput(Shell shell) {
    this.shell = shell;
  }

  /** Returns the lines, oldest first, including unterminated ones. */
  List<Printed> lines() {
    var lines = new ArrayList<Printed>();
    var open = new StringBuilder[] {new StringBuilder(), new StringBuilder()};
    for (Printed piece : pieces) {
      StringBuilder line = open[piece.error() ? 1 : 0];
      int from = 0;
      for (int end = piece.text().indexOf('\n'); end >= 0; end = piece.text().indexOf('\n', from)) {
        line.append(piece.text(), from, end);
        lines.add(new Printed(piece.afterNanos(), line.toString(), piece.error()));
        line.setLength(0);
        from = end + 1;
      }
      line.append(piece.text(), from, piece.text().length());
    }
    for (int stream = 0; stream < STREAMS; stream++) {
      if (!open[stream].isEmpty()) {
        lines.add(new Printed(shell.nanos(), open[stream].toString(), stream == 1));
      }
    }
    return lines;
  }

  /** Returns the number of chunks printed. */
  long count() {
    return printed;
  }

  /** Returns the retained chunks after the first {@code count}. */
  List<Printed> after(long count) {
    long skipped = Math.max(0, count - (printed - pieces.size()));
    return pieces.stream().skip(skipped).toList();
  }

  /** Captures standard output while an action runs; empty if the action does not finish. */
  Optional<String> capture(BooleanSupplier ends) {
    Optional<StringBuilder> outside = capture;
    var text = new StringBuilder();
    capture = Optional.of(text);
    boolean ended = ends.getAsBoolean();
    capture = outside;
    return ended ? Optional.of(text.toString()) : Optional.empty();
  }

  /** Writes text to standard output, standard error or a file. */
  void print(String text, OutputTarget.Kind kind, String file) {
    switch (kind) {
      case STDOUT -> {
        if (capture.isPresent()) {
          capture.get().append(text);
        } else {
          show(text, false);
        }
      }
      case STDERR -> show(text, true);
      case FILE -> shell.tree().write(FileChange.Kind.WRITE, file, text);
      case FILE_APPENDED -> shell.tree().write(FileChange.Kind.APPEND, file, text);
    }
  }

  private void show(String text, boolean error) {
    if (text.isEmpty()) {
      return;
    }
    pieces.add(new Printed(shell.nanos(), text, error));
    printed++;
    if (pieces.size() > Shell.MAX_CHUNKS) {
      pieces.removeFirst();
    }
  }
}
