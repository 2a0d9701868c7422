package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Docker's refusal of {@code docker swarm leave} on a manager, without {@code --force}. */
final class LeaveRules {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private LeaveRules() {}

  /**
   * Fails with an error that depends on the leader's list of nodes (moby, {@code managerStats}).
   */
  static CompletableFuture<Void> refuse(MembershipContext daemon) {
    var refusal = new CompletableFuture<Void>();
    var list =
        ControlRequest.newBuilder().setListNodes(ControlRequest.ListNodes.getDefaultInstance());
    var _ =
        daemon
            .gateway()
            .submit(list.build())
            .handle((reply, failure) ->
                failure == null ? error(reply) : EngineErrors.leaderlessLeaves())
            .thenAccept(refusal::completeExceptionally);
    daemon
        .process()
        .after(TIMEOUT_NANOS, () -> refusal.completeExceptionally(EngineErrors.leaderlessLeaves()));
    return refusal;
  }

  /** Applies moby's {@code isLastManager} and {@code removingManagerCausesLossOfQuorum}. */
  private static EngineException error(ControlReply reply) {
    List<ManagerStatus.Reachability> managers =
        reply.getNodes().getNodesList().stream()
            .filter(Node::hasManagerStatus)
            .map(node -> node.getManagerStatus().getReachability())
            .toList();
    if (managers.size() == 1) {
      return EngineErrors.lastManagerLeaves();
    }
    int reachable = Collections.frequency(managers, ManagerStatus.Reachability.REACHABLE);
    return reachable - 2 <= managers.size() - reachable
        ? EngineErrors.quorumLeaves(reachable - 1, managers.size())
        : EngineErrors.managerLeaves();
  }
}
