package dev.swarmsim.simulator.machine.raft;

import dev.swarmsim.raft.Effect;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Words the changes of the roles of Raft members for the log of a run. */
public final class RoleLog {

  private final Map<String, Effect.Role> roles = new TreeMap<>();

  /**
   * Returns the line about a change of role, term or leader; empty if it needs none.
   *
   * @param leader the name of the member's leader; empty if it is unknown
   */
  public Optional<String> changed(String node, Effect.RoleChanged changed, String leader) {
    Effect.Role before = roles.put(node, changed.role());
    return switch (changed.role()) {
      case LEADER -> Optional.of("becomes leader in term " + changed.term());
      case CANDIDATE -> Optional.of("starts an election for term " + changed.term());
      case PRE_CANDIDATE -> Optional.of("starts a pre-vote for term " + (changed.term() + 1));
      case FOLLOWER ->
          before == Effect.Role.LEADER
              ? Optional.of("steps down as leader (term " + changed.term() + ")")
              : changed
                  .leader()
                  .filter(_ -> !leader.isEmpty())
                  .map(_ -> "follows " + leader + " in term " + changed.term());
    };
  }

  /** Clears the last role of a member that has stopped. */
  public void forget(String node) {
    roles.remove(node);
  }
}
