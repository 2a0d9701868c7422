package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.check.RaftStep;
import java.util.List;
import java.util.Optional;

/**
 * One step of a manager's Raft state machine.
 *
 * @param timeNanos virtual time of the step
 * @param node the manager's host name
 * @param group its Raft group; a forced new cluster is a new group
 * @param raft the member after the step; must not be modified
 * @param input the step's input
 * @param effects the effects that the step returned
 * @param roleChange the change of role, term or leader among the effects, if any
 */
public record MemberStep(
    long timeNanos,
    String node,
    String group,
    RaftNode raft,
    Input input,
    List<Effect> effects,
    Optional<Effect.RoleChanged> roleChange) {

  /** Creates a step and finds its role change once, for all observers. */
  public MemberStep(
      long timeNanos, String node, String group, RaftNode raft, Input input, List<Effect> effects) {
    this(timeNanos, node, group, raft, input, effects, RaftStep.roleChange(effects));
  }

  /** Returns the step without its group. */
  public RaftStep withoutGroup() {
    return new RaftStep(timeNanos, node, raft, input, effects, roleChange);
  }
}
