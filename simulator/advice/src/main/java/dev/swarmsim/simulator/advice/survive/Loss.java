package dev.swarmsim.simulator.advice.survive;

import java.util.List;

/**
 * Machines that lose power together.
 *
 * @param <N> the orchestrator's object for a node
 * @param unit "node", or the label whose values group them
 * @param parts node names, or groups such as {@code zone=a}
 * @param nodes the nodes of all parts
 */
public record Loss<N>(String unit, List<String> parts, List<N> nodes) {
  /** The unit of a loss of single nodes. */
  public static final String NODE = "node";

  /** Returns the parts, such as "m1 + m2". */
  public String name() {
    return String.join(" + ", parts);
  }
}
