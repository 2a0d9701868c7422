package dev.swarmsim.scheduler.placement;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reasons why no node can run a task: the nodes that each filter rejected. A node counts only for
 * the first filter that it fails, and only nodes checked after the last passing node are included.
 *
 * @param rejections ordered by descending node count; ties, which SwarmKit leaves unspecified, are
 *     in filter order
 */
public record FilterRejections(List<Rejection> rejections) {
  /** No node was rejected. */
  static final FilterRejections NONE = new FilterRejections(List.of());

  public FilterRejections {
    rejections =
        rejections.stream()
            .sorted(Comparator.comparingInt((Rejection refusal) -> -refusal.nodeIds().size()))
            .toList();
  }

  /**
   * Nodes that one filter rejected.
   *
   * @param filter the filter's name
   * @param nodeIds the nodes, in the order in which they were checked
   * @param text Docker's message
   */
  public record Rejection(String filter, List<String> nodeIds, String text) {
    public Rejection {
      nodeIds = List.copyOf(nodeIds);
    }
  }

  /** Returns only the reasons, as shown for a preassigned task; empty if there are none. */
  public String bare() {
    return rejections.stream().map(Rejection::text).collect(Collectors.joining("; "));
  }

  /** Returns "no suitable node (…)", as shown for all other pending tasks. */
  public String noSuitableNode() {
    return rejections.isEmpty() ? "no suitable node" : "no suitable node (" + bare() + ")";
  }
}
