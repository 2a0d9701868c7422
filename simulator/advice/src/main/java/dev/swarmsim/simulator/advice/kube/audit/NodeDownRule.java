package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import java.util.List;
import java.util.stream.Stream;

/** Finds nodes that are down. */
final class NodeDownRule {
  private NodeDownRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    KubeState state = cluster.state();
    return state.nodes().stream()
        .filter(node -> !state.isUp(node))
        .map(node ->
            new Weakness(
                KubeAuditRule.NODE_DOWN,
                Severity.LOW,
                node.name(),
                node.name() + " is not ready.",
                new Weakness.Visible("get", "nodes"),
                // Deleting the node of a control plane would leave its member in etcd.
                () ->
                    state.controlPlanes().contains(node.name())
                        ? List.of()
                        : List.of(
                            Remedy.of("delete", "node", node.name())
                                .provided("This is for a node that is off, and will not return.")),
                "Otherwise start the node."));
  }
}
