package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.NodeCertificate;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The joining node's side of {@code docker swarm join}: presents a token and receives a node id and
 * role.
 *
 * <p>Docker makes five attempts, each followed by a pause of 2 s (SwarmKit, {@code
 * DownloadRootCA}). One without a response takes 5 s, so the command's 20 s end first and the join
 * continues in the background. If that fails too, the node keeps the error until it leaves.
 *
 * <p>Unlike in Docker, a restart of the daemon also clears that error.
 */
final class JoinClient {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int ATTEMPTS = 5;
  private static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private record Join(
      SwarmJoin request, JoinTarget target, CompletableFuture<NodeSpec.Role> result) {}

  private final MembershipContext daemon;
  private final SwarmMembership membership;

  /** The join that has not got a node id yet, and its error if it failed in the background. */
  private Optional<Join> unfinished = Optional.empty();

  private Optional<String> error = Optional.empty();

  JoinClient(MembershipContext daemon, SwarmMembership membership) {
    this.daemon = daemon;
    this.membership = membership;
  }

  /** Returns the address that an unfinished join connects to, also after it has failed. */
  Optional<String> remote() {
    return unfinished.map(join -> join.target().shown(daemon.world().machines()));
  }

  /** Returns why a join failed after its command had timed out. */
  Optional<String> error() {
    return error;
  }

  /** Abandons an unfinished join. */
  void cancel() {
    unfinished = Optional.empty();
    error = Optional.empty();
    daemon.machine().host().reportChange();
  }

  /**
   * Joins a swarm. A malformed token or an unknown host fails immediately; remote errors are
   * reported after 10 s.
   */
  CompletableFuture<NodeSpec.Role> join(SwarmJoin request, String advertiseAddress) {
    if (daemon.machine().saved().isPresent() || unfinished.isPresent()) {
      return CompletableFuture.failedFuture(EngineErrors.alreadyInSwarm());
    }
    if (!request.token().isEmpty() && JoinToken.parse(request.token()).isEmpty()) {
      return CompletableFuture.failedFuture(EngineErrors.invalidToken());
    }
    JoinTarget target = JoinTarget.of(request.remote(), false);
    if (target.machine(daemon.world().machines()).isEmpty()
        && !target.host().matches("[0-9.]+|\\[.*")) {
      return CompletableFuture.failedFuture(EngineErrors.noSuchHost(target.host()));
    }
    daemon.machine().ip().advertise(advertiseAddress);
    daemon.listen(request.listenPort());
    var join = new Join(request, target, new CompletableFuture<>());
    unfinished = Optional.of(join);
    var timer =
        daemon
            .process()
            .after(
                TIMEOUT_NANOS,
                () -> join.result().completeExceptionally(EngineErrors.joinTimeout()));
    var _ = join.result().whenComplete((_, _) -> timer.cancel());
    attempt(join, 1);
    return join.result();
  }

  private boolean isCurrent(Join join) {
    return unfinished.equals(Optional.of(join));
  }

  private void attempt(Join join, int number) {
    if (!isCurrent(join)) {
      return;
    }
    Optional<EngineException> untrusted =
        join.target().machine(daemon.world().machines()).flatMap(this::certificateError);
    if (untrusted.isPresent()) {
      fail(join, untrusted.get());
      return;
    }
    var request = SwarmMessage.newBuilder();
    request
        .getJoinRequestBuilder()
        .setToken(join.request().token())
        .setHostname(daemon.hostname())
        .setAvailability(join.request().availability());
    var _ =
        daemon
            .call(join.target(), request.build(), ATTEMPT_NANOS)
            .whenComplete((reply, failure) -> onEnd(join, number, reply, failure));
  }

  private void onEnd(Join join, int attempt, SwarmMessage reply, Throwable failure) {
    if (failure == null) {
      daemon.process().after(0, () -> enter(join, reply.getJoinReply()));
    } else if (attempt < ATTEMPTS) {
      daemon.process().after(PAUSE_NANOS, () -> attempt(join, attempt + 1));
    } else {
      daemon.process().after(PAUSE_NANOS, () -> fail(join, failure));
    }
  }

  private void fail(Join join, Throwable failure) {
    if (!isCurrent(join)) {
      return;
    }
    if (join.result().isDone()) {
      error = Optional.of(failure.getMessage());
      daemon.machine().host().reportChange();
    } else {
      unfinished = Optional.empty();
      join.result().completeExceptionally(failure);
    }
  }

  /** Verifies the root and the certificate of a reachable manager by this machine's clock. */
  private Optional<EngineException> certificateError(Machine manager) {
    if (!manager.up()
        || !manager.isManager()
        || !daemon.world().gossip().connected(daemon.machine(), manager)) {
      return Optional.empty();
    }
    NodeCertificate presented = manager.certificate().orElseThrow();
    long now = daemon.process().wallNanos();
    return presented
        .rootError(now)
        .map(error -> new EngineException(500, error))
        .or(() -> presented.handshakeError(now).map(EngineErrors::handshakeFailed));
  }

  private void enter(Join join, SwarmMessage.JoinReply reply) {
    if (!isCurrent(join)) {
      return;
    }
    NodeCertificate issued = daemon.world().issuedCertificates().fetch(reply.getNodeId());
    Optional<String> invalid =
        issued.validationError(reply.getNodeId(), daemon.process().wallNanos());
    if (invalid.isPresent()) {
      fail(join, new EngineException(500, invalid.get()));
      return;
    }
    unfinished = Optional.empty();
    daemon.machine().certificate(issued);
    daemon
        .machine()
        .saved(
            Optional.of(
                SavedNode.admitted(
                    reply.getNodeId(),
                    reply.getClusterId(),
                    reply.getRole(),
                    reply.getManagersList())));
    membership.entered(join.target());
    awaitMembership(reply.getRole(), join.result());
  }

  /** A node that fails while the command waits is left without a state, as if it had not joined. */
  private void awaitMembership(NodeSpec.Role role, CompletableFuture<NodeSpec.Role> result) {
    if (result.isDone()) {
      return;
    }
    Optional<String> failure = membership.error();
    if (failure.isPresent()) {
      membership.leaveSwarm();
      result.completeExceptionally(new EngineException(500, failure.get()));
    } else if (!daemon.isManager()
        || daemon.manager().flatMap(Manager::leaderAddress).isPresent()) {
      result.complete(role);
    } else {
      daemon.process().after(POLL_NANOS, () -> awaitMembership(role, result));
    }
  }
}
