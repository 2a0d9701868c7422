package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.ProcessStdin;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.Typing;
import java.util.ArrayList;
import java.util.List;

/**
 * Line discipline between a client's input and a process that reads lines. In TTY mode it echoes
 * the input and handles backspace, Ctrl-C, and Ctrl-D on an empty line.
 *
 * <p>Unlike with a real TTY, the echo is not written to the container's log.
 */
public final class Terminal implements Typing {
  private static final char INTERRUPT = 3;
  private static final char END = 4;
  private static final char BACKSPACE = 8;
  private static final char DELETE = 127;

  private final ProcessStdin process;
  private final boolean tty;
  private final ExecReader screen;
  private final StringBuilder line = new StringBuilder();

  /**
   * Creates the input of a process.
   *
   * @param tty true for a terminal, false for a plain stream
   */
  public Terminal(ProcessStdin process, boolean tty, ExecReader screen) {
    this.process = process;
    this.tty = tty;
    this.screen = screen;
  }

  /** Wraps a reader for TTY output: converts LF to CRLF and merges stderr into stdout. */
  public static ExecReader output(ExecReader screen) {
    return new ExecReader() {
      @Override
      public void printed(String text, boolean error) {
        screen.printed(text.replace("\n", "\r\n"), false);
      }

      @Override
      public void lacked(Gap gap) {
        screen.lacked(gap);
      }

      @Override
      public void ended(int exitCode) {
        screen.ended(exitCode);
      }
    };
  }

  @Override
  public void type(String text) {
    if (tty) {
      text.chars().forEach(key -> key((char) key));
    } else {
      pass(text);
    }
  }

  /**
   * Passes all complete lines as one batch, because each batch reruns the process with all its
   * input.
   */
  private void pass(String text) {
    var lines = new ArrayList<String>();
    int from = 0;
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      lines.add(line.append(text, from, end).toString());
      line.setLength(0);
      from = end + 1;
    }
    line.append(text, from, text.length());
    if (!lines.isEmpty()) {
      process.lines(lines);
    }
  }

  private void key(char key) {
    switch (key) {
      case INTERRUPT -> {
        echo("^C\r\n");
        line.setLength(0);
        process.interrupt();
      }
      case END -> {
        if (line.isEmpty()) {
          process.endInput();
        }
      }
      case BACKSPACE, DELETE -> {
        if (!line.isEmpty()) {
          line.setLength(line.length() - 1);
          echo("\b \b");
        }
      }
      case '\r', '\n' -> {
        echo("\r\n");
        enter();
      }
      default -> {
        if (key >= ' ' || key == '\t') {
          echo(Character.toString(key));
          line.append(key);
        }
      }
    }
  }

  private void echo(String text) {
    if (!process.exited()) {
      screen.printed(text, false);
    }
  }

  private void enter() {
    String text = line.toString();
    line.setLength(0);
    process.lines(List.of(text));
  }

  @Override
  public void end() {
    if (!line.isEmpty()) {
      enter();
    }
    process.endInput();
  }
}
