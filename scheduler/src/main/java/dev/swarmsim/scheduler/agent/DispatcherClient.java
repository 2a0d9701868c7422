package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.model.SwarmMessage.HeartbeatReply;
import dev.swarmsim.scheduler.model.SwarmMessage.HeartbeatRequest;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionReply;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Finds the leader and maintains the agent's session with its dispatcher. After any failure (an
 * error reply, a 5 s timeout or a broken connection) it backs off and retries with a random
 * manager, or with the one on its own node (SwarmKit, {@code connectionbroker.Select}).
 */
final class DispatcherClient {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final String nodeId;
  private final RandomGenerator random;
  private final BackOff backOff;
  private final Consumer<AgentEffect> effects;
  private NodeDescription description;
  private List<Peer> managers;
  private Optional<String> localManager = Optional.empty();
  private String lastSessionId = "";
  private Phase phase = new Phase.Waiting(0);

  /** State of the session. */
  private sealed interface Phase {
    /** No session; the next attempt starts at {@code untilNanos}. */
    record Waiting(long untilNanos) implements Phase {}

    /**
     * A session request is in flight; {@code redirected} is set if no further redirect is allowed.
     */
    record Requesting(String address, long deadlineNanos, boolean redirected) implements Phase {}

    /**
     * The session is open. The deadline is when the next heartbeat is due or, if one is in flight,
     * when it times out.
     */
    record Open(String address, String sessionId, boolean heartbeatInFlight, long deadlineNanos)
        implements Phase {}
  }

  /** Creates a client that requests a session on its first wake-up. */
  DispatcherClient(
      String nodeId,
      NodeDescription description,
      List<Peer> managers,
      RandomGenerator random,
      Consumer<AgentEffect> effects) {
    this.nodeId = nodeId;
    this.description = description;
    this.managers = managers;
    this.random = random;
    this.backOff = new BackOff(random);
    this.effects = effects;
  }

  /** Returns whether the session with this id is open. */
  boolean isIn(String sessionId) {
    return phase instanceof Phase.Open open && open.sessionId().equals(sessionId);
  }

  boolean isOpen() {
    return phase instanceof Phase.Open;
  }

  List<Peer> managers() {
    return managers;
  }

  void managers(List<Peer> now) {
    managers = now;
  }

  void localManager(Optional<String> address) {
    localManager = address;
  }

  long deadlineNanos() {
    return switch (phase) {
      case Phase.Waiting waiting -> waiting.untilNanos();
      case Phase.Requesting requesting -> requesting.deadlineNanos();
      case Phase.Open open -> open.deadlineNanos();
    };
  }

  void wake(long nowNanos) {
    if (nowNanos < deadlineNanos()) {
      return;
    }
    switch (phase) {
      case Phase.Waiting waiting -> requestFromAnyManager(nowNanos);
      case Phase.Requesting requesting -> fail(nowNanos);
      case Phase.Open open -> {
        if (open.heartbeatInFlight()) {
          fail(nowNanos);
        } else {
          sendHeartbeat(nowNanos, open);
        }
      }
    }
  }

  /** Sends a message to the dispatcher, or drops it if no session is open. */
  void send(SwarmMessage.Builder message) {
    if (phase instanceof Phase.Open open) {
      effects.accept(new AgentEffect.Send(open.address(), message.build()));
    }
  }

  /** Returns the session id; empty if no session is open. */
  Optional<String> sessionId() {
    return phase instanceof Phase.Open open ? Optional.of(open.sessionId()) : Optional.empty();
  }

  /**
   * Handles the reply to a session request.
   *
   * @return whether the reply opened a session
   */
  boolean replied(long nowNanos, String from, SessionReply reply) {
    if (!(phase instanceof Phase.Requesting requesting) || !requesting.address().equals(from)) {
      return false;
    }
    if (!reply.getLeaderAddress().isEmpty() && !requesting.redirected()) {
      requestSession(nowNanos, reply.getLeaderAddress(), true);
      return false;
    }
    if (reply.hasError() || reply.getSessionId().isEmpty()) {
      fail(nowNanos);
      return false;
    }
    backOff.succeeded();
    lastSessionId = reply.getSessionId();
    sendHeartbeat(nowNanos, new Phase.Open(from, lastSessionId, false, nowNanos));
    return true;
  }

  void heartbeatReplied(long nowNanos, String from, HeartbeatReply reply) {
    if (phase instanceof Phase.Open open
        && open.heartbeatInFlight()
        && open.address().equals(from)
        && open.sessionId().equals(reply.getSessionId())) {
      if (reply.hasError()) {
        fail(nowNanos);
      } else {
        phase = new Phase.Open(from, open.sessionId(), false, nowNanos + reply.getPeriod());
      }
    }
  }

  void unreachable(long nowNanos, String address) {
    boolean concerned =
        switch (phase) {
          case Phase.Waiting waiting -> false;
          case Phase.Requesting requesting -> requesting.address().equals(address);
          case Phase.Open open -> open.address().equals(address);
        };
    if (concerned) {
      fail(nowNanos);
    }
  }

  /** Opens a new session with the same manager if the node description changed. */
  void described(long nowNanos, NodeDescription changed) {
    boolean differs = !changed.equals(description);
    description = changed;
    if (differs && phase instanceof Phase.Open open) {
      requestSession(nowNanos, open.address(), true);
    }
  }

  /** Drops the current session or request and schedules a retry after the back-off. */
  void fail(long nowNanos) {
    phase = new Phase.Waiting(nowNanos + backOff.failed());
  }

  private void requestFromAnyManager(long nowNanos) {
    if (localManager.isPresent()) {
      requestSession(nowNanos, localManager.get(), false);
    } else if (managers.isEmpty()) {
      fail(nowNanos);
    } else {
      requestSession(nowNanos, managers.get(random.nextInt(managers.size())).getAddress(), false);
    }
  }

  private void requestSession(long nowNanos, String address, boolean redirected) {
    phase = new Phase.Requesting(address, nowNanos + TIMEOUT_NANOS, redirected);
    var request =
        SessionRequest.newBuilder()
            .setNodeId(nodeId)
            .setDescription(description)
            .setSessionId(lastSessionId);
    var message = SwarmMessage.newBuilder().setSessionRequest(request).build();
    effects.accept(new AgentEffect.Send(address, message));
  }

  private void sendHeartbeat(long nowNanos, Phase.Open open) {
    phase = new Phase.Open(open.address(), open.sessionId(), true, nowNanos + TIMEOUT_NANOS);
    var request = HeartbeatRequest.newBuilder().setNodeId(nodeId).setSessionId(open.sessionId());
    send(SwarmMessage.newBuilder().setHeartbeatRequest(request));
  }
}
