package dev.swarmsim.scheduler.placement;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reasons why no node can run a task: the nodes that each filter rejected. A node counts only for
 * the first filter that it fails, and only nodes checked after the last passing node are included.
 *
 * @param refusals ordered by descending node count; ties, which SwarmKit leaves unspecified, are in
 *     filter order
 */
public record Explanation(List<Refusal> refusals) {
  /** No node was rejected. */
  static final Explanation NONE = new Explanation(List.of());

  public Explanation {
    refusals =
        refusals.stream()
            .sorted(Comparator.comparingInt((Refusal refusal) -> -refusal.nodeIds().size()))
            .toList();
  }

  /**
   * Nodes that one filter rejected.
   *
   * @param filter the filter's name
   * @param nodeIds the nodes, in the order in which they were checked
   * @param text Docker's message
   */
  public record Refusal(String filter, List<String> nodeIds, String text) {
    public Refusal {
      nodeIds = List.copyOf(nodeIds);
    }
  }

  /** Returns only the reasons, as shown for a preassigned task; empty if there are none. */
  public String bare() {
    return refusals.stream().map(Refusal::text).collect(Collectors.joining("; "));
  }

  /** Returns "no suitable node (…)", as shown for all other pending tasks. */
  public String noSuitableNode() {
    return refusals.isEmpty() ? "no suitable node" : "no suitable node (" + bare() + ")";
  }
}
