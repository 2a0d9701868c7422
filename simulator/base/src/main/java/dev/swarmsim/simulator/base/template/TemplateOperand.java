package dev.swarmsim.simulator.base.template;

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
  record Nested(Pipeline pipeline) implements TemplateOperand {}

  /** A chain of field selections. */
  record Path(TemplateOperand base, List<String> names, Place place) implements TemplateOperand {}

  /**
   * A sequence of calls, each of which receives the previous result as its last argument.
   *
   * @param variables the assigned variables: none, one, or two in a {@code range}
   * @param declares whether the variables are new
   */
  record Pipeline(List<String> variables, boolean declares, List<Call> calls) {}

  /**
   * A function or a value with arguments.
   *
   * @param terms the function or value, then the arguments; never empty
   */
  record Call(List<TemplateOperand> terms) {}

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
