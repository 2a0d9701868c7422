package dev.swarmsim.simulator.world.membership;

import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.net.PacketRule;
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
 *
 * <p>Docker makes five attempts, each followed by a pause of 2 s (SwarmKit, {@code
 * DownloadRootCA}). One without a response takes 5 s, so the command's 20 s end first and the join
 * continues in the background. If that fails too, the node keeps the error until it leaves.
 */
final class JoinClient {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  /** How long Docker retries a failing join before it reports the error (recorded: 10 s). */
  private static final long RETRY_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int ATTEMPTS = 5;
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** One join. {@code remote} is the address as {@code docker info} shows it. */
  private record Join(
      SwarmJoin request,
      String host,
      String port,
      String remote,
      CompletableFuture<NodeSpec.Role> result) {}

  private final MembershipContext daemon;
  private final RaftJoin raftJoin;
  private final PendingCalls<SwarmMessage.JoinReply> calls;

  /** The join that has not got a node id yet, and its error if it failed in the background. */
  private Optional<Join> unfinished = Optional.empty();

  private Optional<String> error = Optional.empty();

  JoinClient(MembershipContext daemon, RaftJoin raftJoin) {
    this.daemon = daemon;
    this.raftJoin = raftJoin;
    this.calls = new PendingCalls<>(daemon.process());
  }

  /** Returns the address that an unfinished join connects to, also after it has failed. */
  Optional<String> remote() {
    return unfinished.map(Join::remote);
  }

  /** Returns why a join failed after its command had timed out. */
  Optional<String> error() {
    return error;
  }

  /** Abandons an unfinished join. */
  void cancel() {
    Optional<Join> abandoned = unfinished;
    unfinished = Optional.empty();
    error = Optional.empty();
    daemon.machine().host().reportChange();
    abandoned.ifPresent(join -> join.result().completeExceptionally(EngineErrors.notPartOfSwarm()));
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
    String given = request.remote();
    String remote = given.contains(":") ? given : given + ":" + Machine.SWARM_PORT;
    String host = remote.substring(0, remote.lastIndexOf(':'));
    String port = remote.substring(host.length());
    Optional<Machine> target = daemon.world().machines().resolve(host);
    if (target.isEmpty() && !host.matches("[0-9.]+|\\[.*")) {
      return CompletableFuture.failedFuture(EngineErrors.noSuchHost(host));
    }
    String ip =
        daemon.world().machines().find(host).map(named -> named.ip().current()).orElse(host);
    daemon.machine().ip().advertise(advertiseAddress);
    daemon.listen(request.listenPort());
    var join = new Join(request, host, port, ip + port, new CompletableFuture<>());
    unfinished = Optional.of(join);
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
    if (number > ATTEMPTS) {
      fail(join, EngineErrors.deadlineExceeded());
      return;
    }
    Optional<Machine> target =
        daemon.world().machines().resolve(join.host()).filter(found -> responds(found, join));
    if (target.isPresent()) {
      send(join, target.get());
      return;
    }
    if (number == 1) {
      daemon
          .process()
          .after(
              TIMEOUT_NANOS, () -> join.result().completeExceptionally(EngineErrors.joinTimeout()));
    }
    daemon.process().after(SILENCE_NANOS + PAUSE_NANOS, () -> attempt(join, number + 1));
  }

  /** A machine without a manager responds too: it resets the connection. */
  private boolean responds(Machine target, Join join) {
    Optional<PacketRule> firewall =
        join.port().matches(":[0-9]{1,5}")
            ? daemon
                .world()
                .gossip()
                .underlay()
                .filters()
                .firewall(
                    daemon.hostname(),
                    target.hostname(),
                    Integer.parseInt(join.port().substring(1)))
            : Optional.empty();
    firewall.ifPresent(PacketRule::drop);
    return firewall.isEmpty()
        && target.powered()
        && daemon.world().gossip().attempt(daemon.machine(), target)
        && target.daemon().filter(SimProcess::paused).isEmpty();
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

  private void send(Join join, Machine target) {
    Optional<EngineException> untrusted = certificateError(target);
    if (untrusted.isPresent()) {
      fail(join, untrusted.get());
      return;
    }
    long started = daemon.nowNanos();
    long number = calls.open(RETRY_PERIOD_NANOS, () -> EngineErrors.cannotConnect(join.remote()));
    CompletableFuture<SwarmMessage.JoinReply> result = calls.future(number);
    daemon.send(
        target.hostname() + join.port(),
        new NodeMessage.Swarm(
            SwarmMessage.newBuilder()
                .setJoinRequest(
                    SwarmMessage.JoinRequest.newBuilder()
                        .setRequest(number)
                        .setToken(join.request().token())
                        .setHostname(daemon.hostname())
                        .setAvailability(join.request().availability()))
                .build()));
    CompletableFuture<?> unused =
        result.whenComplete((reply, failure) -> onReply(join, reply, failure, started));
  }

  /** Verifies the root and the certificate of a reachable manager by this machine's clock. */
  private Optional<EngineException> certificateError(Machine manager) {
    if (!manager.up() || manager.saved().filter(SavedNode::manager).isEmpty()) {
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

  private void onReply(Join join, SwarmMessage.JoinReply reply, Throwable failure, long started) {
    if (failure != null) {
      fail(join, failure);
    } else if (reply.hasError()) {
      daemon
          .process()
          .at(started + RETRY_PERIOD_NANOS, () -> fail(join, toException(reply.getError())));
    } else if (isCurrent(join)) {
      enter(join, reply);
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
        : EngineErrors.control(error);
  }

  private void enter(Join join, SwarmMessage.JoinReply reply) {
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
    if (reply.getRole() == NodeSpec.Role.MANAGER) {
      raftJoin.start();
      daemon.world().changed();
    }
    daemon.startAgent(0);
    awaitMembership(reply.getRole(), join.result(), daemon.nowNanos() + TIMEOUT_NANOS);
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
      done.completeExceptionally(EngineErrors.joinTimeout());
    } else {
      daemon.process().after(POLL_NANOS, () -> awaitMembership(role, done, deadlineNanos));
    }
  }
}
