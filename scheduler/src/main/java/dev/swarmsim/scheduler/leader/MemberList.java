package dev.swarmsim.scheduler.leader;

import java.util.List;
import java.util.Optional;

/** Current membership of the Raft group, provided by the host. */
@FunctionalInterface
public interface MemberList {
  /** Returns all members, ordered by Raft id. */
  List<Member> members();

  /** Returns the member that runs on a node. */
  default Optional<Member> onNode(String nodeId) {
    return members().stream().filter(member -> member.nodeId().equals(nodeId)).findFirst();
  }

  /**
   * Returns whether a member can be removed without losing quorum: a majority of the remaining
   * members must be reachable (SwarmKit, {@code Node.CanRemoveMember}). With one of three managers
   * unreachable, only that one can be removed; with one of four, any can.
   */
  default boolean canRemove(String nodeId) {
    var members = members();
    long reachableAfterwards =
        members.stream()
            .filter(member -> !member.nodeId().equals(nodeId) && member.reachable())
            .count();
    int majority = (members.size() - 1) / 2 + 1;
    return reachableAfterwards >= majority;
  }
}
