package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Finds nodes that have the role of a manager but are not Raft members, as after {@code
 * --force-new-cluster} or a promotion that cannot connect. A simulated node with that role would
 * join and change the quorum, so they become workers.
 */
final class DroppedManagers {
  /** A live node that changed more recently may still be joining. */
  private static final long MAX_PROMOTION_NANOS = TimeUnit.SECONDS.toNanos(10);

  private DroppedManagers() {}

  /** Returns the capture with these nodes as workers, and a note for each. */
  static SwarmCapture demoteIn(SwarmCapture capture) {
    StoreSnapshot.Builder all = capture.objects().toBuilder();
    var notes = new ArrayList<String>();
    for (Node.Builder node : all.getNodesBuilderList()) {
      boolean mayBeJoining =
          ImportedMachines.isUp(node.build())
              && capture.capturedNanos() - node.getMeta().getUpdatedAt() < MAX_PROMOTION_NANOS;
      if (node.getSpec().getDesiredRole() == NodeSpec.Role.MANAGER
          && !node.hasManagerStatus()
          && !mayBeJoining) {
        node.getSpecBuilder().setDesiredRole(NodeSpec.Role.WORKER);
        notes.add(
            "assumed: %s is a worker; it has the role of a manager but is not a Raft member"
                .formatted(node.getDescription().getHostname()));
      }
    }
    return capture.with(all.build(), notes);
  }
}
