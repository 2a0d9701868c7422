package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.leader.ControlLoop;
import dev.swarmsim.scheduler.leader.MemberList;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.SwarmMessage.AssignmentsAck;
import dev.swarmsim.scheduler.model.SwarmMessage.HeartbeatRequest;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionRequest;
import dev.swarmsim.scheduler.model.SwarmMessage.TaskStatusRequest;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The leader's endpoint for agents: opens sessions, receives heartbeats, sends assignments and
 * stores task status. It detects failures only by missed heartbeats, not by dropped connections.
 *
 * <p>It is one of the leader's control loops. The host passes agent messages to {@link
 * #sessionRequested}, {@link #heartbeat}, {@link #taskStatus} and {@link #acknowledged}. After each
 * of these calls, and after any other input to the leader, it collects outgoing messages with
 * {@link #drain}.
 *
 * <p>As in SwarmKit, a session is confirmed only after the registration is committed. Unlike in
 * SwarmKit, the same holds for status reports, so an agent resends any that were not committed.
 * Also, if assignments stay unacknowledged for two heartbeats, the complete set is resent, where
 * SwarmKit's stream would break.
 *
 * <p>Nodes never become "disconnected". SwarmKit writes that state when a dispatcher stops, which
 * happens only after leadership is lost, so the write fails. No recorded swarm shows it either.
 */
public final class Dispatcher implements ControlLoop {
  private final DispatcherOutbox outbox = new DispatcherOutbox();
  private final WriteBatch batch;
  private final Liveness liveness;
  private final TaskHandler tasks;
  private final AgentSessions sessions;

  /**
   * Creates the dispatcher for one leader term.
   *
   * @param leaderNodeId this manager's node id, recorded in each task status
   * @param members the managers that agents may connect to
   * @param random draws session ids and heartbeat periods
   */
  public Dispatcher(
      String leaderNodeId, MemberList members, Transactor transactor, RandomGenerator random) {
    this.batch = new WriteBatch(transactor, leaderNodeId);
    this.liveness =
        new Liveness(transactor, batch, new HeartbeatPeriods(transactor.view(), random));
    this.tasks = new TaskHandler(transactor, batch, outbox);
    this.sessions =
        new AgentSessions(members, transactor, random, batch, liveness, outbox, tasks::opened);
  }

  /** Returns the sorted ids of the nodes with an open session. */
  public List<String> nodesInSession() {
    return sessions.nodes();
  }

  /** Returns and clears the pending effects, in order. */
  public List<DispatcherEffect> drain() {
    return outbox.drain();
  }

  @Override
  public void start(long nowNanos) {
    sessions.start();
    liveness.start(nowNanos);
    batch.write();
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    boolean clusterChanged = false;
    for (StoreEvent<?> event : events) {
      event
          .about(ObjectKind.TASK)
          .ifPresent(change ->
              sessions
                  .open(change.object().getNodeId())
                  .ifPresent(session -> tasks.changed(nowNanos, session, change)));
      if (event.kind() == ObjectKind.NODE) {
        nodeChanged(event.as(ObjectKind.NODE));
      }
      clusterChanged |= event.kind() == ObjectKind.CLUSTER;
    }
    if (clusterChanged) {
      sessions.clusterInfoChanged();
    }
  }

  /**
   * A removed node that is still connected stops its tasks. In SwarmKit its stream of assignments
   * lasts until its next heartbeat is rejected, and the orchestrators end its tasks before that.
   */
  private void nodeChanged(StoreEvent<Node> change) {
    String nodeId = change.object().getId();
    if (change.after().isEmpty()) {
      sessions.open(nodeId).ifPresent(session -> tasks.revokeAll(nodeId, session));
    }
    sessions.nodeChanged(change);
  }

  /** Notifies all agents if the list of managers changed. */
  public void managersChanged() {
    sessions.clusterInfoChanged();
  }

  @Override
  public void wake(long nowNanos) {
    liveness.wake(nowNanos).forEach(sessions::end);
    for (String nodeId : tasks.due(nowNanos)) {
      sessions.open(nodeId).ifPresent(session -> tasks.flush(nodeId, session));
    }
    batch.wake(nowNanos);
  }

  @Override
  public long deadlineNanos() {
    return Math.min(
        Math.min(liveness.deadlineNanos(), tasks.deadlineNanos()), batch.deadlineNanos());
  }

  @Override
  public long quietUntilNanos() {
    return Math.min(
        Math.min(liveness.orphaningNanos(), tasks.deadlineNanos()), batch.deadlineNanos());
  }

  /** Postpones the heartbeat timeouts, after a time whose heartbeats were not simulated. */
  public void postponeTimeouts(long nanos) {
    liveness.postponeTimeouts(nanos);
  }

  /**
   * Handles a session request. If it is accepted, the next batch marks the node ready, within 100
   * ms; the agent then receives the reply and all its tasks.
   *
   * @param from the agent's address, stored as the node's address
   */
  public void sessionRequested(long nowNanos, String from, SessionRequest request) {
    sessionRequested(nowNanos, from, from, request);
  }

  /**
   * Handles a session request on a transport that does not route by IP address.
   *
   * @param from the address for replies
   * @param sourceIp stored as the node's address
   */
  public void sessionRequested(
      long nowNanos, String from, String sourceIp, SessionRequest request) {
    sessions.requested(nowNanos, from, sourceIp, request);
  }

  /** Handles a heartbeat and replies with the period until the next one. */
  public void heartbeat(long nowNanos, String from, HeartbeatRequest request) {
    boolean inSession = sessions.heartbeat(nowNanos, from, request);
    if (inSession) {
      String nodeId = request.getNodeId();
      sessions.open(nodeId).ifPresent(session -> tasks.repair(nodeId, session));
    }
  }

  /**
   * Handles a task status report. The whole report is rejected if it includes another node's task.
   * The reply follows the commit, within 100 ms plus the replication time.
   */
  public void taskStatus(long nowNanos, String from, TaskStatusRequest request) {
    tasks.reported(
        nowNanos,
        from,
        request,
        sessions.sessionError(request.getNodeId(), request.getSessionId()));
  }

  /** Handles an agent's acknowledgement of an assignments message. */
  public void acknowledged(long nowNanos, AssignmentsAck ack) {
    sessions.open(ack.getNodeId()).ifPresent(session -> TaskHandler.acknowledged(session, ack));
  }
}
