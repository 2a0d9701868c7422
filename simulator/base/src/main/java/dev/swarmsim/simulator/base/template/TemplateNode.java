package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.template.TemplateOperand.Pipeline;
import java.util.List;

/** A node in the syntax tree of a template. */
sealed interface TemplateNode {
  /** Literal text. */
  record Text(String text) implements TemplateNode {}

  /** A pipeline whose result is printed unless it is assigned to a variable. */
  record Output(Pipeline value) implements TemplateNode {}

  /** {@code if}, or {@code with}, which also sets dot to the value of the condition. */
  record Choice(
      Pipeline condition, boolean moves, List<TemplateNode> then, List<TemplateNode> otherwise)
      implements TemplateNode {}

  /** {@code range}. */
  record Loop(Pipeline items, List<TemplateNode> body, List<TemplateNode> otherwise)
      implements TemplateNode {}

  /** {@code break} and {@code continue}. */
  record Jump(boolean leaves) implements TemplateNode {}
}
