package dev.swarmsim.simulator.template;

import java.util.List;

/** An operand in an action. */
sealed interface TemplateOperand {
  /** Dot, the current value. */
  record Dot() implements TemplateOperand {}

  /**
   * A variable; {@code $} is the data passed to the template.
   *
   * @param name with its dollar sign
   */
  record Variable(String name) implements TemplateOperand {}

  /** A string, a number, a boolean, or null for {@code nil}. */
  record Literal(Object value) implements TemplateOperand {}

  /** A function name. */
  record Named(String name, Place place) implements TemplateOperand {}

  /** A pipeline in parentheses. */
  record Nested(TemplateNode.Pipeline pipeline) implements TemplateOperand {}

  /** A chain of field selections. */
  record Path(TemplateOperand base, List<String> names, Place place) implements TemplateOperand {}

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
