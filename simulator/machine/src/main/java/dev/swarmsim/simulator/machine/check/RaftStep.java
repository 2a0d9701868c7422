package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.Optional;

/**
 * One step of a Raft member.
 *
 * @param timeNanos virtual time of the step
 * @param node the name of the member's machine
 * @param raft the member after the step; must not be modified
 * @param roleChange the change of role, term or leader among the effects, if any
 */
public record RaftStep(
    long timeNanos,
    String node,
    RaftNode raft,
    Input input,
    List<Effect> effects,
    Optional<Effect.RoleChanged> roleChange) {
  /** Creates a step and finds its role change once, for all checks. */
  public RaftStep(long timeNanos, String node, RaftNode raft, Input input, List<Effect> effects) {
    this(timeNanos, node, raft, input, effects, roleChange(effects));
  }

  /** Returns the change of role, term or leader among the effects of a step. */
  public static Optional<Effect.RoleChanged> roleChange(List<Effect> effects) {
    // Hot path: an iterator would cost more than the scan.
    for (int i = 0; i < effects.size(); i++) {
      if (effects.get(i) instanceof Effect.RoleChanged changed) {
        return Optional.of(changed);
      }
    }
    return Optional.empty();
  }

  /** Returns the step's write, if any. There is at most one, and it is the first effect. */
  public Optional<Effect.Persist> write() {
    return !effects.isEmpty() && effects.getFirst() instanceof Effect.Persist persist
        ? Optional.of(persist)
        : Optional.empty();
  }

  /** Returns the entries to persist; empty in most steps. */
  public List<Entry> entries() {
    return !effects.isEmpty() && effects.getFirst() instanceof Effect.Persist persist
        ? persist.entries()
        : List.of();
  }

  /** Returns whether the member became leader in this step. */
  public boolean electsLeader() {
    return roleChange.isPresent() && roleChange.get().role() == Effect.Role.LEADER;
  }
}
