package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.swarm.world.node.NodeMessage;
import dev.swarmsim.simulator.swarm.world.node.PendingCalls;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Routes a manager's control requests, including reads, to the local or remote leader.
 *
 * <p>Without a leader, a request is retried every second until the Engine's timeout of 20 s. Once
 * there has been no leader for longer than the election timeout, new requests fail immediately
 * (SwarmKit's {@code raft.Node.LeaderConn} and moby's {@code swarmRequestTimeout}).
 */
public final class ControlGateway {
  /** The Engine's timeout for swarm requests. */
  public static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ManagerContext daemon;
  private final PendingCalls<ControlReply> calls;

  /** A pending request. Its timeout error depends on whether it was ever sent to a leader. */
  private static final class Call {
    private final ControlRequest request;
    private boolean sent;

    Call(ControlRequest request) {
      this.request = request;
    }

    ReportedFailure timeoutError() {
      return new ReportedFailure(
          sent ? EngineErrors.deadlineExceeded() : EngineErrors.noLeaderInTime());
    }
  }

  public ControlGateway(ManagerContext daemon) {
    this.daemon = daemon;
    this.calls = new PendingCalls<>(daemon.process());
  }

  /** Submits a request; an error fails the future with an {@link EngineException}. */
  public CompletableFuture<ControlReply> submit(ControlRequest request) {
    Optional<String> overQuota =
        daemon
            .manager()
            .flatMap(manager -> daemon.world().quota().rejection(request, manager.store()));
    if (overQuota.isPresent()) {
      return CompletableFuture.failedFuture(
          EngineErrors.control(
              ControlError.newBuilder()
                  .setCode(ControlError.Code.INVALID_ARGUMENT)
                  .setMessage(overQuota.get())
                  .build()));
    }
    var call =
        new Call(
            daemon.world().imported().map(file -> file.withPlaceholders(request)).orElse(request));
    long number = calls.open(TIMEOUT_NANOS, call::timeoutError);
    CompletableFuture<ControlReply> result = calls.future(number);
    if (leaderless()) {
      calls.fail(number, new ReportedFailure(EngineErrors.noLeader()));
    } else {
      send(number, call);
    }
    return result.thenApply(ControlGateway::throwIfError).thenApply(this::asAdvertised);
  }

  /** Returns whether there has been no leader for longer than the election timeout. */
  public boolean leaderless() {
    var raft = daemon.world().settings().raft();
    return daemon.manager().isPresent()
        && daemon.manager().get().leaderlessNanos() > raft.electionTicks() * raft.tickNanos();
  }

  private void send(long number, Call call) {
    if (calls.future(number) == null) {
      return;
    }
    Optional<Manager> manager = daemon.manager();
    if (manager.isEmpty()) {
      calls.fail(number, new ReportedFailure(EngineErrors.managerBeingPrepared()));
      return;
    }
    Optional<Leadership> leadership = manager.get().leadership();
    Optional<String> leader = manager.get().leaderAddress();
    if (leadership.isPresent()) {
      call.sent = true;
      leadership.get().request(call.request, reply -> calls.reply(number, reply));
    } else if (leader.isPresent() && !leader.get().equals(daemon.machine().address())) {
      call.sent = true;
      daemon.send(
          leader.get(),
          new NodeMessage.Swarm(
              SwarmMessage.newBuilder()
                  .setForwardedRequest(
                      SwarmMessage.ForwardedRequest.newBuilder()
                          .setRequest(number)
                          .setControl(call.request))
                  .build()));
    } else {
      daemon.process().after(RETRY_NANOS, () -> send(number, call));
    }
  }

  /** Handles the leader's reply to a forwarded request. */
  public void onReply(SwarmMessage.ForwardedReply reply) {
    calls.reply(reply.getRequest(), reply.getControl());
  }

  /** Handles a request that another manager forwarded to this node as its leader. */
  public void forwarded(String from, SwarmMessage.ForwardedRequest forwarded) {
    Optional<Leadership> leadership = daemon.manager().flatMap(Manager::leadership);
    if (leadership.isPresent() && !isMember(from)) {
      // The sender has not yet learned of its removal; in Docker its manager would have stopped.
      reply(
          from,
          forwarded.getRequest(),
          ControlReply.newBuilder().setError(EngineErrors.STOPPED).build());
    } else if (leadership.isPresent()) {
      leadership
          .get()
          .request(forwarded.getControl(), reply -> reply(from, forwarded.getRequest(), reply));
    } else {
      reply(from, forwarded.getRequest(), noElectedLeader());
    }
  }

  private boolean isMember(String address) {
    return daemon.manager().filter(manager -> manager.isMember(address)).isPresent();
  }

  private void reply(String to, long number, ControlReply reply) {
    daemon.send(
        to,
        new NodeMessage.Swarm(
            SwarmMessage.newBuilder()
                .setForwardedReply(
                    SwarmMessage.ForwardedReply.newBuilder().setRequest(number).setControl(reply))
                .build()));
  }

  private static ControlReply noElectedLeader() {
    return ControlReply.newBuilder()
        .setError(
            ControlError.newBuilder()
                .setCode(ControlError.Code.UNKNOWN)
                .setMessage("raft: no elected cluster leader"))
        .build();
  }

  /** Substitutes the managers' advertised addresses, which docker prints in join commands. */
  private ControlReply asAdvertised(ControlReply reply) {
    if (!reply.hasNodes() && !reply.hasNode()) {
      return reply;
    }
    var rewritten = reply.toBuilder();
    if (reply.hasNodes()) {
      var nodes = rewritten.getNodesBuilder();
      for (int i = 0; i < nodes.getNodesCount(); i++) {
        if (nodes.getNodes(i).hasManagerStatus()) {
          Node.Builder manager = nodes.getNodes(i).toBuilder();
          advertise(manager);
          nodes.setNodes(i, manager);
        }
      }
    } else {
      advertise(rewritten.getNodeBuilder());
    }
    return rewritten.build();
  }

  private void advertise(Node.Builder node) {
    if (node.hasManagerStatus()) {
      ManagerStatus.Builder status = node.getManagerStatusBuilder();
      status.setAddress(daemon.world().machines().asAdvertised(status.getAddress()));
    }
  }

  private static ControlReply throwIfError(ControlReply reply) {
    if (reply.hasError()) {
      throw new ReportedFailure(EngineErrors.control(reply.getError()));
    }
    return reply;
  }
}
