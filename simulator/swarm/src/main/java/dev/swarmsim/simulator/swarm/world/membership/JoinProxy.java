package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.swarm.world.manager.Leadership;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Serves the calls of joining nodes on a manager. The leader handles them; a follower calls the
 * leader and relays the result (SwarmKit's raft proxy).
 */
public final class JoinProxy {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long Linux looks for an address that no machine has. The caller's agent runs meanwhile. */
  private static final long NO_ROUTE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final MembershipContext daemon;

  public JoinProxy(MembershipContext daemon) {
    this.daemon = daemon;
  }

  /** Completes {@code result} with the reply. A call is forwarded at most once. */
  public void serve(
      SwarmMessage request, boolean isForwarded, CompletableFuture<SwarmMessage> result) {
    if (result.isDone()) {
      return;
    }
    Optional<Leadership> leadership = daemon.manager().flatMap(Manager::leadership);
    Optional<String> leader = daemon.manager().flatMap(Manager::leaderAddress);
    if (leadership.isPresent() && request.hasJoinRequest()) {
      leadership.get().join(request.getJoinRequest(), reply -> issue(reply, result));
    } else if (leadership.isPresent()) {
      addMember(leadership.get(), request.getRaftJoinRequest(), result);
    } else if (daemon.manager().isEmpty() || daemon.gateway().leaderless()) {
      result.completeExceptionally(EngineErrors.noLeader());
    } else if (isForwarded || leader.isEmpty() || leader.get().equals(daemon.machine().address())) {
      daemon.process().after(POLL_NANOS, () -> serve(request, isForwarded, result));
    } else {
      var _ =
          daemon
              .call(JoinTarget.of(leader.get(), true), request, RaftJoin.TIMEOUT_NANOS)
              .handle((reply, failure) ->
                  failure == null ? result.complete(reply) : result.completeExceptionally(failure));
    }
  }

  private void issue(SwarmMessage reply, CompletableFuture<SwarmMessage> result) {
    if (reply.getJoinReply().hasError()) {
      ControlError error = reply.getJoinReply().getError();
      // The joining node compares the digest itself, so this message has no gRPC prefix.
      result.completeExceptionally(
          error.getMessage().startsWith("remote CA")
              ? new EngineException(500, error.getMessage())
              : EngineErrors.control(error));
      return;
    }
    String nodeId = reply.getJoinReply().getNodeId();
    daemon
        .world()
        .issuedCertificates()
        .put(nodeId, CertificateAuthority.issue(daemon, nodeId).orElseThrow());
    result.complete(reply);
  }

  private void addMember(
      Leadership leadership,
      SwarmMessage.RaftJoinRequest request,
      CompletableFuture<SwarmMessage> result) {
    Machine member = daemon.world().machines().at(request.getAddress());
    Runnable refuse = () -> result.completeExceptionally(EngineErrors.unreachableMember());
    if (daemon
        .manager()
        .orElseThrow()
        .store()
        .get(ObjectKind.NODE, request.getNodeId())
        .isEmpty()) {
      result.completeExceptionally(EngineErrors.removedFromSwarm(request.getNodeId()));
    } else if (member.ip().advertisesLostAddress()) {
      daemon.process().after(NO_ROUTE_NANOS, refuse);
    } else if (!canCall(member)) {
      refuse.run();
    } else {
      leadership.raftJoin(request, result::complete);
    }
  }

  /** SwarmKit's health check of a new member. */
  private boolean canCall(Machine member) {
    var filters = daemon.world().network().filters();
    return member.up()
        && daemon.world().gossip().attempt(daemon.machine(), member)
        && filters.firewall(daemon.hostname(), member.hostname(), member.port()).isEmpty();
  }
}
