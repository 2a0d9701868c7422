package dev.swarmsim.simulator.check;

import java.util.function.Consumer;

/**
 * A running manager that has found its Raft id in a configuration.
 *
 * @param nodeId the id of the manager's node
 * @param ownerId the node id that the configuration has for this member
 */
public record MemberOwner(long timeNanos, String node, String nodeId, String ownerId) {
  static final String CHECK = "own-member";

  /**
   * Reports a manager that runs another node's member: it would vote without that member's log and
   * earlier votes.
   */
  void check(Consumer<Violation> violations) {
    if (!nodeId.equals(ownerId)) {
      String text =
          "%s is the node %s, but runs the Raft member of the node %s"
              .formatted(node, nodeId, ownerId);
      violations.accept(new Violation(CHECK, timeNanos, text));
    }
  }
}
