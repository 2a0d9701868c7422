package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Node;
import java.util.List;

/**
 * Selects nodes (moby, daemon/cluster/filters.go). The role is the current one, not the desired
 * one.
 */
public record NodeFilter(Filters filters) {
  public NodeFilter {
    filters.allowKeys("id", "label", "membership", "name", "node.label", "role");
    filters.allowConstants("role", List.of("manager", "worker"));
    filters.allowConstants("membership", List.of("accepted", "pending"));
  }

  boolean matches(Node node) {
    return filters.matches("id", node.getId()::startsWith)
        && filters.matches("name", node.getDescription().getHostname()::startsWith)
        && filters.matchesConstant("role", node.getRole().name())
        && filters.matchesConstant(
            "membership", node.getSpec().getMembershipPending() ? "pending" : "accepted")
        && filters.matchesSwarmLabels("label", node.getDescription().getEngineLabelsMap())
        && filters.matchesSwarmLabels("node.label", node.getSpec().getAnnotations().getLabelsMap());
  }
}
