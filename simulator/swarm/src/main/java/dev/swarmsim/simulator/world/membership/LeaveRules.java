package dev.swarmsim.simulator.world.membership;

import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.manager.ManagerContext;
import java.util.Optional;

/** Docker's rules for {@code docker swarm leave} without {@code --force}. */
final class LeaveRules {
  private LeaveRules() {}

  /** Returns the error that prevents leaving; empty if the node may leave. */
  static Optional<EngineException> error(ManagerContext daemon, boolean locked) {
    if (locked) {
      return Optional.of(EngineErrors.lockedLeaves());
    }
    return daemon.manager().map(LeaveRules::error);
  }

  /**
   * Applies moby's {@code isLastManager} and {@code removingManagerCausesLossOfQuorum}, in that
   * order.
   */
  private static EngineException error(Manager manager) {
    int managers = manager.members().size();
    long reachable = manager.members().stream().filter(member -> member.reachable()).count();
    if (manager.raft().leader().isEmpty()) {
      return EngineErrors.leaderlessLeaves();
    }
    if (managers == 1) {
      return EngineErrors.lastManagerLeaves();
    }
    long unreachable = managers - reachable;
    return reachable - 2 <= unreachable
        ? EngineErrors.quorumLeaves((int) reachable - 1, managers)
        : EngineErrors.managerLeaves();
  }
}
