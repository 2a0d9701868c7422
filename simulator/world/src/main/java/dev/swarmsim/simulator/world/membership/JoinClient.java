package dev.swarmsim.simulator.world.membership;

import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.Refusals;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.Machine;
import dev.swarmsim.simulator.world.node.NodeCertificate;
import dev.swarmsim.simulator.world.node.NodeMessage;
import dev.swarmsim.simulator.world.node.PendingCalls;
import dev.swarmsim.simulator.world.node.SavedNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The joining node's side of {@code docker swarm join}: presents a token and receives a node id and
 * role.
 */
final class JoinClient {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  /** How long Docker retries a failing join before it reports the error (recorded: 10 s). */
  private static final long RETRY_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final MembershipContext daemon;
  private final RaftJoin raftJoin;
  private final PendingCalls<SwarmMessage.JoinReply> calls;

  JoinClient(MembershipContext daemon, RaftJoin raftJoin) {
    this.daemon = daemon;
    this.raftJoin = raftJoin;
    this.calls = new PendingCalls<>(daemon.process());
  }

  /**
   * Joins a swarm. A malformed token or an unknown host fails immediately; remote errors are
   * reported after 10 s.
   */
  CompletableFuture<NodeSpec.Role> join(SwarmJoin request, String advertiseAddress) {
    if (daemon.machine().saved().isPresent()) {
      return CompletableFuture.failedFuture(Refusals.alreadyInSwarm());
    }
    if (!request.token().isEmpty() && JoinToken.parse(request.token()).isEmpty()) {
      return CompletableFuture.failedFuture(Refusals.invalidToken());
    }
    String given = request.remote();
    String remote = given.contains(":") ? given : given + ":" + Machine.SWARM_PORT;
    String host = remote.substring(0, remote.lastIndexOf(':'));
    String port = remote.substring(host.length());
    Optional<Machine> target = daemon.world().machines().resolve(host);
    if (target.isEmpty() && !host.matches("[0-9.]+|\\[.*")) {
      return CompletableFuture.failedFuture(Refusals.noSuchHost(host));
    }
    Optional<EngineException> untrusted = target.flatMap(this::certificateError);
    if (untrusted.isPresent()) {
      return CompletableFuture.failedFuture(untrusted.get());
    }
    String ip =
        daemon.world().machines().find(host).map(named -> named.ip().current()).orElse(host);
    daemon.machine().ip().advertise(advertiseAddress);
    daemon.listen(request.listenPort());
    long started = daemon.nowNanos();
    long number = calls.open(RETRY_PERIOD_NANOS, () -> Refusals.cannotConnect(ip + port));
    CompletableFuture<SwarmMessage.JoinReply> result = calls.future(number);
    daemon.send(
        target.map(Machine::hostname).orElse(host) + port,
        new NodeMessage.Swarm(
            SwarmMessage.newBuilder()
                .setJoinRequest(
                    SwarmMessage.JoinRequest.newBuilder()
                        .setRequest(number)
                        .setToken(request.token())
                        .setHostname(daemon.hostname())
                        .setAvailability(request.availability()))
                .build()));
    var done = new CompletableFuture<NodeSpec.Role>();
    CompletableFuture<?> unused =
        result.whenComplete((reply, failure) -> onReply(reply, failure, started, done));
    return done;
  }

  /** Verifies the root and the certificate of a reachable manager by this machine's clock. */
  private Optional<EngineException> certificateError(Machine manager) {
    if (!manager.up()
        || manager.saved().filter(SavedNode::manager).isEmpty()
        || !daemon.world().gossip().connected(daemon.machine(), manager)) {
      return Optional.empty();
    }
    NodeCertificate presented = manager.certificate().orElseThrow();
    long now = daemon.process().wallNanos();
    return presented
        .rootError(now)
        .map(error -> new EngineException(500, error))
        .or(() -> presented.handshakeError(now).map(JoinClient::handshakeFailed));
  }

  private static EngineException handshakeFailed(String error) {
    return new EngineException(
        503,
        "rpc error: code = Unavailable desc = connection error: desc = \"transport:"
            + " authentication handshake failed: "
            + error
            + "\"");
  }

  private void onReply(
      SwarmMessage.JoinReply reply,
      Throwable failure,
      long started,
      CompletableFuture<NodeSpec.Role> done) {
    if (failure != null) {
      done.completeExceptionally(failure);
    } else if (reply.hasError()) {
      long reportNanos = started + RETRY_PERIOD_NANOS;
      daemon
          .process()
          .at(reportNanos, () -> done.completeExceptionally(toException(reply.getError())));
    } else {
      enter(reply, done);
    }
  }

  /** Handles the leader's reply. */
  void onReply(SwarmMessage.JoinReply reply) {
    calls.reply(reply.getRequest(), reply);
  }

  private static EngineException toException(ControlError error) {
    // The joining node compares the digest itself, so this message has no gRPC prefix.
    return error.getMessage().startsWith("remote CA")
        ? new EngineException(500, error.getMessage())
        : Refusals.control(error);
  }

  private void enter(SwarmMessage.JoinReply reply, CompletableFuture<NodeSpec.Role> done) {
    NodeCertificate issued = daemon.world().issuedCertificates().fetch(reply.getNodeId());
    Optional<String> invalid =
        issued.validationError(reply.getNodeId(), daemon.process().wallNanos());
    if (invalid.isPresent()) {
      done.completeExceptionally(new EngineException(500, invalid.get()));
      return;
    }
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
    if (reply.getRole() == NodeSpec.Role.MANAGER) {
      raftJoin.start();
      daemon.world().changed();
    }
    daemon.startAgent(0);
    awaitMembership(reply.getRole(), done, daemon.nowNanos() + TIMEOUT_NANOS);
  }

  private void awaitMembership(
      NodeSpec.Role role, CompletableFuture<NodeSpec.Role> done, long deadlineNanos) {
    boolean joined =
        role == NodeSpec.Role.WORKER
            || (!raftJoin.isPending()
                && daemon.manager().flatMap(Manager::leaderAddress).isPresent());
    if (joined) {
      done.complete(role);
    } else if (daemon.nowNanos() >= deadlineNanos) {
      done.completeExceptionally(Refusals.joinTimeout());
    } else {
      daemon.process().after(POLL_NANOS, () -> awaitMembership(role, done, deadlineNanos));
    }
  }
}
