package dev.swarmsim.simulator.run.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Why a scheduler finds no node for a unit, or for its replacement.
 *
 * @param selector the setting that limits the unit to some nodes; empty if it has none
 * @param lost the lost nodes that would suit it
 * @param rejected the available nodes that the selector allows, by the scheduler's reason against
 *     them
 * @param certain false if it would fit alone, so that the order of the replacements decides
 */
public record PlacementObstacle(
    String selector, List<String> lost, SortedMap<String, List<String>> rejected, boolean certain) {
  private static final int MAX_REASONS = 3;

  /** Returns whether it says more than the scheduler's message about a pending unit. */
  public boolean addsToMessage() {
    return certain && !(selector.isEmpty() && lost.isEmpty());
  }

  /** Returns the obstacle as a clause. */
  public String text() {
    if (!rejected.isEmpty()) {
      return selector.isEmpty()
          ? rejections()
          : "among the nodes that %s allows, %s".formatted(selector, rejections());
    } else if (selector.isEmpty()) {
      return "no other node is available";
    } else if (lost.isEmpty()) {
      return "no available node matches " + selector;
    }
    return "%s allows only %s, which %s lost"
        .formatted(selector, Quantities.names(lost), lost.size() == 1 ? "is" : "are");
  }

  private String rejections() {
    var parts = new ArrayList<String>();
    rejected.forEach(
        (reason, nodes) -> parts.add("%s (%s)".formatted(reason, Quantities.names(nodes))));
    return parts.size() <= MAX_REASONS
        ? String.join("; ", parts)
        : String.join("; ", parts.subList(0, MAX_REASONS)) + "; and more";
  }

  /** Returns a remedy, after that of bringing back a node if this would help. */
  public String remedy(String otherwise) {
    if (lost.isEmpty()) {
      return otherwise;
    }
    return "bring back %s%s; or %s"
        .formatted(lost.size() == 1 ? "" : "one of ", Quantities.names(lost), otherwise);
  }

  /** Returns the conclusion for a unit on a lost node. */
  public Conclusion ofReplacement() {
    boolean tied = rejected.isEmpty() && !selector.isEmpty();
    return new Conclusion(
        certain
            ? "a replacement will find no node, so waiting does not help"
            : "a replacement may find no node, because not all replacements fit",
        text(),
        remedy(
            tied
                ? "change that setting, or add a node that matches it"
                : "remove that obstacle, or add a suitable node"));
  }
}
