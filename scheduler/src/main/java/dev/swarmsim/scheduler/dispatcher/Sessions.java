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
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * Registry of agent sessions. It registers agents, validates heartbeats, and notifies agents when
 * their node, the manager list or the root certificate changes.
 */
final class Sessions {
  private final MemberList members;
  private final Transactor transactor;
  private final RandomGenerator random;
  private final WriteBatch batch;
  private final Liveness liveness;
  private final Outbox outbox;
  private final BiConsumer<String, Session> opened;
  private final RegistrationLimit registrations = new RegistrationLimit();
  private final TreeMap<String, Session> sessions = new TreeMap<>();
  private Session.News told = Session.News.NONE;

  /** Cache of the last parsed worker token and its digest, which is read frequently. */
  private String readToken = "";

  private String readDigest = "";

  /**
   * Creates an empty registry.
   *
   * @param opened called for each session after its reply is sent
   */
  Sessions(
      MemberList members,
      Transactor transactor,
      RandomGenerator random,
      WriteBatch batch,
      Liveness liveness,
      Outbox outbox,
      BiConsumer<String, Session> opened) {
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
    return sessions.keySet().stream().filter(node -> open(node).isPresent()).toList();
  }

  void start() {
    told = news();
  }

  /** Returns the node's session if it is open. */
  Optional<Session> open(String nodeId) {
    return Optional.ofNullable(sessions.get(nodeId)).filter(Session::isOpen);
  }

  // ---- Registration

  void requested(long nowNanos, String from, SessionRequest request) {
    String nodeId = request.getNodeId();
    var refusal = refusal(nowNanos, nodeId);
    if (refusal.isPresent()) {
      refuse(nodeId, from, refusal.get());
      return;
    }
    end(nodeId);
    var session = new Session(Ids.next(random), from, transactor.view());
    sessions.put(nodeId, session);
    liveness.heard(nowNanos, nodeId);
    batch.node(nowNanos, nodeId, node -> registered(node, from, request.getDescription()));
    batch.whenWritten(nowNanos, written -> opened(nodeId, session, written));
  }

  private Optional<ControlError> refusal(long nowNanos, String nodeId) {
    if (wasRemoved(nodeId)) {
      return Optional.of(Refusal.nodeRemoved(nodeId));
    }
    if (transactor.view().get(ObjectKind.NODE, nodeId).isEmpty()) {
      return Optional.of(Refusal.nodeNotFound());
    }
    return registrations.admits(nodeId, nowNanos)
        ? Optional.empty()
        : Optional.of(Refusal.rateLimit(nodeId));
  }

  private boolean wasRemoved(String nodeId) {
    return transactor.view().cluster().stream()
        .anyMatch(cluster -> cluster.getRemovedNodesList().contains(nodeId));
  }

  /** Marks the node ready. If it reports no root, it is assumed to have the current one. */
  private Node registered(Node node, String address, NodeDescription description) {
    var known = description.toBuilder();
    if (description.getRootDigest().isEmpty()) {
      known.setRootDigest(news().rootDigest());
    }
    return node.toBuilder()
        .setDescription(known)
        .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY).setAddress(address))
        .build();
  }

  private void opened(String nodeId, Session session, boolean written) {
    if (sessions.get(nodeId) != session) {
      return;
    }
    var node = transactor.view().get(ObjectKind.NODE, nodeId);
    if (!written || node.isEmpty()) {
      end(nodeId);
      refuse(nodeId, session.address(), written ? Refusal.nodeNotFound() : Refusal.notWritten());
      return;
    }
    var reply = session.open(node.get(), news());
    outbox.send(nodeId, session.address(), SwarmMessage.newBuilder().setSessionReply(reply));
    opened.accept(nodeId, session);
  }

  private void refuse(String nodeId, String address, ControlError error) {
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
    invalid(nodeId, request.getSessionId())
        .ifPresentOrElse(reply::setError, () -> reply.setPeriod(heard(nowNanos, nodeId, from)));
    outbox.send(nodeId, from, SwarmMessage.newBuilder().setHeartbeatReply(reply));
    return !reply.hasError();
  }

  private long heard(long nowNanos, String nodeId, String from) {
    sessions.get(nodeId).spokeFrom(from);
    return liveness.heard(nowNanos, nodeId);
  }

  /** Validates a node's session id and returns the error, if any. */
  Optional<ControlError> invalid(String nodeId, String sessionId) {
    if (wasRemoved(nodeId)) {
      return Optional.of(Refusal.nodeRemoved(nodeId));
    }
    Session session = sessions.get(nodeId);
    if (session == null) {
      return Optional.of(Refusal.notRegistered());
    }
    return session.id().equals(sessionId)
        ? Optional.empty()
        : Optional.of(Refusal.sessionInvalid());
  }

  // ---- Notifications

  void nodeChanged(StoreEvent<Node> change) {
    String nodeId = change.object().getId();
    if (change.after().isEmpty()) {
      end(nodeId);
      liveness.forget(nodeId);
      registrations.forget(nodeId);
    } else if (sessions.containsKey(nodeId)) {
      tell(nodeId, sessions.get(nodeId));
    }
  }

  /** Notifies all agents if the manager list or the root certificate changed. */
  void newsChanged() {
    var now = news();
    if (!now.equals(told)) {
      told = now;
      sessions.forEach(this::tell);
    }
  }

  private void tell(String nodeId, Session session) {
    transactor
        .view()
        .get(ObjectKind.NODE, nodeId)
        .flatMap(node -> session.tell(node, told))
        .ifPresent(
            update ->
                outbox.send(
                    nodeId, session.address(), SwarmMessage.newBuilder().setSessionUpdate(update)));
  }

  private Session.News news() {
    return new Session.News(
        members.members().stream().map(Member::peer).toList(),
        transactor.view().cluster().map(this::wantedRoot).orElse(""));
  }

  private String wantedRoot(Cluster cluster) {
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
