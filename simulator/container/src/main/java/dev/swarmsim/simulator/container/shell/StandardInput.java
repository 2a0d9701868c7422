package dev.swarmsim.simulator.container.shell;

import java.util.List;

/**
 * Timestamped standard input that a process has received so far.
 *
 * @param terminal whether it comes from a terminal, on which a shell prints prompts
 * @param pieces input events, oldest first
 */
public record StandardInput(boolean terminal, List<Piece> pieces) {
  /** Empty, closed input. */
  public static final StandardInput NONE = new StandardInput(false, List.of(new End(0)));

  public StandardInput {
    pieces = List.copyOf(pieces);
  }

  /** Creates events for lines that arrive at the same time. */
  public static List<Piece> lines(long afterNanos, List<String> texts) {
    return texts.stream().<Piece>map(text -> new Line(afterNanos, text)).toList();
  }

  /**
   * Returns a copy with times relative to {@code nanos}. Earlier input is available immediately.
   */
  public StandardInput since(long nanos) {
    return new StandardInput(
        terminal,
        pieces.stream()
            .<Piece>map(piece -> {
              long after = Math.max(0, piece.afterNanos() - nanos);
              return switch (piece) {
                case Line line -> new Line(after, line.text());
                case Interrupt interrupt -> new Interrupt(after);
                case End end -> new End(after);
              };
            })
            .toList());
  }

  /** An input event. */
  public sealed interface Piece {
    /** Returns the time since the process started. */
    long afterNanos();
  }

  /**
   * An input line.
   *
   * @param text the line without its terminator
   */
  public record Line(long afterNanos, String text) implements Piece {}

  /** Ctrl-C at a terminal. */
  public record Interrupt(long afterNanos) implements Piece {}

  /** End of input. */
  public record End(long afterNanos) implements Piece {}
}
