package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.Ids;
import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.leader.Member;
import dev.swarmsim.scheduler.leader.MemberList;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.model.SwarmMessage.HeartbeatReply;
import dev.swarmsim.scheduler.model.SwarmMessage.HeartbeatRequest;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionReply;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionRequest;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * Registry of agent sessions. It registers agents, validates heartbeats, and notifies agents when
 * their node, the manager list or the root certificate changes.
 */
final class AgentSessions {
  private final MemberList members;
  private final Transactor transactor;
  private final RandomGenerator random;
  private final WriteBatch batch;
  private final Liveness liveness;
  private final DispatcherOutbox outbox;
  private final BiConsumer<String, AgentSession> opened;
  private final RegistrationLimit registrations = new RegistrationLimit();
  private final Map<String, AgentSession> sessions = new LinkedHashMap<>();
  private AgentSession.ClusterInfo sentInfo = AgentSession.ClusterInfo.NONE;

  /** Cache of the last parsed worker token and its digest, which is read frequently. */
  private String readToken = "";

  private String readDigest = "";

  /**
   * Creates an empty registry.
   *
   * @param opened called for each session after its reply is sent
   */
  AgentSessions(
      MemberList members,
      Transactor transactor,
      RandomGenerator random,
      WriteBatch batch,
      Liveness liveness,
      DispatcherOutbox outbox,
      BiConsumer<String, AgentSession> opened) {
    this.members = members;
    this.transactor = transactor;
    this.random = random;
    this.batch = batch;
    this.liveness = liveness;
    this.outbox = outbox;
    this.opened = opened;
  }

  /** Returns the sorted ids of the nodes with an open session. */
  List<String> nodes() {
    return sessions.keySet().stream().filter(node -> open(node).isPresent()).sorted().toList();
  }

  void start() {
    sentInfo = clusterInfo();
  }

  /** Returns the node's session if it is open. */
  Optional<AgentSession> open(String nodeId) {
    return Optional.ofNullable(sessions.get(nodeId)).filter(AgentSession::isOpen);
  }

  // ---- Registration

  void requested(long nowNanos, String from, String address, SessionRequest request) {
    String nodeId = request.getNodeId();
    var registrationError = registrationError(nowNanos, nodeId);
    if (registrationError.isPresent()) {
      reject(nodeId, from, registrationError.get());
      return;
    }
    end(nodeId);
    var session = new AgentSession(Ids.next(random), from, transactor.view());
    sessions.put(nodeId, session);
    liveness.recordHeartbeat(nowNanos, nodeId);

    batch.node(nowNanos, nodeId, node -> registered(node, address, request.getDescription()));
    batch.whenWritten(nowNanos, written -> opened(nodeId, session, written));
  }

  private Optional<ControlError> registrationError(long nowNanos, String nodeId) {
    if (wasRemoved(nodeId)) {
      return Optional.of(DispatcherErrors.nodeRemoved(nodeId));
    }
    if (transactor.view().get(ObjectKind.NODE, nodeId).isEmpty()) {
      return Optional.of(DispatcherErrors.nodeNotFound());
    }
    return registrations.admits(nodeId, nowNanos)
        ? Optional.empty()
        : Optional.of(DispatcherErrors.rateLimit(nodeId));
  }

  private boolean wasRemoved(String nodeId) {
    return transactor
        .view()
        .cluster()
        .filter(cluster -> cluster.getRemovedNodesList().contains(nodeId))
        .isPresent();
  }

  /** Marks the node ready. If it reports no root, it is assumed to have the current one. */
  private Node registered(Node node, String address, NodeDescription description) {
    var known = description.toBuilder();
    if (description.getRootDigest().isEmpty()) {
      known.setRootDigest(rootDigest());
    }
    return node.toBuilder()
        .setDescription(known)
        .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY).setAddress(address))
        .build();
  }

  private void opened(String nodeId, AgentSession session, boolean written) {
    if (sessions.get(nodeId) != session) {
      return;
    }
    var node = transactor.view().get(ObjectKind.NODE, nodeId);
    if (!written || node.isEmpty()) {
      end(nodeId);
      reject(
          nodeId,
          session.address(),
          written ? DispatcherErrors.nodeNotFound() : DispatcherErrors.notWritten());
      return;
    }
    var reply = session.open(node.get(), clusterInfo());
    outbox.send(nodeId, session.address(), SwarmMessage.newBuilder().setSessionReply(reply));
    opened.accept(nodeId, session);
  }

  private void reject(String nodeId, String address, ControlError error) {
    var reply = SessionReply.newBuilder().setError(error);
    outbox.send(nodeId, address, SwarmMessage.newBuilder().setSessionReply(reply));
  }

  // ---- Heartbeats

  /**
   * Handles a heartbeat and replies with the period until the next one.
   *
   * @return whether the session is valid
   */
  boolean heartbeat(long nowNanos, String from, HeartbeatRequest request) {
    String nodeId = request.getNodeId();
    var reply = HeartbeatReply.newBuilder().setSessionId(request.getSessionId());
    sessionError(nodeId, request.getSessionId())
        .ifPresentOrElse(
            reply::setError, () -> reply.setPeriod(recordHeartbeat(nowNanos, nodeId, from)));
    outbox.send(nodeId, from, SwarmMessage.newBuilder().setHeartbeatReply(reply));
    return !reply.hasError();
  }

  private long recordHeartbeat(long nowNanos, String nodeId, String from) {
    sessions.get(nodeId).updateAddress(from);
    return liveness.recordHeartbeat(nowNanos, nodeId);
  }

  /** Validates a node's session id and returns the error, if any. */
  Optional<ControlError> sessionError(String nodeId, String sessionId) {
    if (wasRemoved(nodeId)) {
      return Optional.of(DispatcherErrors.nodeRemoved(nodeId));
    }
    AgentSession session = sessions.get(nodeId);
    if (session == null) {
      return Optional.of(DispatcherErrors.notRegistered());
    }
    return session.id().equals(sessionId)
        ? Optional.empty()
        : Optional.of(DispatcherErrors.sessionInvalid());
  }

  // ---- Notifications

  void nodeChanged(StoreEvent<Node> change) {
    String nodeId = change.object().getId();
    if (change.after().isEmpty()) {
      end(nodeId);
      liveness.forget(nodeId);
      registrations.forget(nodeId);
    } else if (sessions.containsKey(nodeId)) {
      sendUpdate(nodeId, sessions.get(nodeId));
    }
  }

  /** Notifies all agents if the manager list or the root certificate changed. */
  void clusterInfoChanged() {
    var now = clusterInfo();
    if (!now.equals(sentInfo)) {
      sentInfo = now;
      new TreeMap<>(sessions).forEach(this::sendUpdate);
    }
  }

  private void sendUpdate(String nodeId, AgentSession session) {
    transactor
        .view()
        .get(ObjectKind.NODE, nodeId)
        .flatMap(node -> session.updateIfChanged(node, sentInfo))
        .ifPresent(update ->
            outbox.send(
                nodeId, session.address(), SwarmMessage.newBuilder().setSessionUpdate(update)));
  }

  private AgentSession.ClusterInfo clusterInfo() {
    return new AgentSession.ClusterInfo(
        members.members().stream().map(Member::peer).toList(), rootDigest());
  }

  private String rootDigest() {
    return transactor.view().cluster().map(this::desiredRoot).orElse("");
  }

  private String desiredRoot(Cluster cluster) {
    return cluster.getRootRotation().isEmpty()
        ? digest(cluster.getJoinTokens().getWorker())
        : cluster.getRootRotation();
  }

  private String digest(String token) {
    if (!token.equals(readToken)) {
      readToken = token;
      readDigest = JoinToken.parse(token).map(JoinToken::digest).orElse("");
    }
    return readDigest;
  }

  // ---- Closing

  void end(String nodeId) {
    sessions.remove(nodeId);
  }
}
