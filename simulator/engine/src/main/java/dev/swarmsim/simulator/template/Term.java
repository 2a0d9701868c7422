package dev.swarmsim.simulator.template;

import java.util.List;

/** An operand in an action. */
sealed interface Term {
  /** Dot, the current value. */
  record Dot() implements Term {}

  /**
   * A variable; {@code $} is the data passed to the template.
   *
   * @param name with its dollar sign
   */
  record Variable(String name) implements Term {}

  /** A string, a number, a boolean, or null for {@code nil}. */
  record Literal(Object value) implements Term {}

  /** A function name. */
  record Named(String name, Place place) implements Term {}

  /** A pipeline in parentheses. */
  record Nested(Piece.Pipeline pipeline) implements Term {}

  /** A chain of field selections. */
  record Path(Term base, List<String> names, Place place) implements Term {}

  /**
   * A source position, for error messages.
   *
   * @param line starts at 1
   * @param column starts at 0
   * @param text the source text
   */
  record Place(int line, int column, String text) {
    String during() {
      return line + ":" + column + ": executing \"\" at <" + text + ">: ";
    }
  }
}
