package dev.swarmsim.simulator.survive;

import dev.swarmsim.scheduler.model.Node;
import java.util.List;

/**
 * Machines that lose power together.
 *
 * @param unit "node", or the label whose values group them
 * @param parts node names, or groups such as {@code zone=a}
 * @param nodes the nodes of all parts
 */
public record Loss(String unit, List<String> parts, List<Node> nodes) {
  /** The unit of a loss of single nodes. */
  public static final String NODE = "node";

  /** Returns the parts, such as "m1 + m2". */
  public String name() {
    return String.join(" + ", parts);
  }
}
