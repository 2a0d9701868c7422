package dev.swarmsim.simulator.run.metrics;

import dev.swarmsim.simulator.run.NodeView;
import java.util.List;

/** Writes term and commit index of the Raft members, under swarmsim's own names. */
public final class MemberMetrics {
  private MemberMetrics() {}

  /** Writes both families, with a sample for each node that runs a member. */
  public static void write(List<NodeView> nodes, Exposition out) {
    List<NodeView> members = nodes.stream().filter(node -> !node.role().isEmpty()).toList();
    out.family("swarmsim_raft_term", "gauge", "The Raft term of the member.");
    for (NodeView node : members) {
      out.line("swarmsim_raft_term", Exposition.label("node", node.name()), (double) node.term());
    }
    out.family("swarmsim_raft_commit_index", "gauge", "The Raft commit index of the member.");
    for (NodeView node : members) {
      out.line(
          "swarmsim_raft_commit_index",
          Exposition.label("node", node.name()),
          (double) node.committed());
    }
  }
}
