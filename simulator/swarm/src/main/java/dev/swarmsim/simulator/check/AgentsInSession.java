package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.model.SwarmMessage.HeartbeatReply;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionReply;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks that a leader marks a node down only after three heartbeat periods of silence, and accepts
 * heartbeats only in the node's latest dispatcher session.
 *
 * <p>Each period has a random jitter of ±0.5 s, and the check only sees the periods sent in
 * replies, so it accepts 90% of the shortest timeout.
 */
final class AgentsInSession extends StoreCheck {
  private static final int GRACE_FACTOR = 3;
  private static final double TOLERANCE = 0.9;
  private static final long SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The leader and the dispatcher sessions of one term. */
  private static final class LeaderTerm {
    private final String leader;
    private final Map<String, ObservedSession> sessions = new HashMap<>();

    LeaderTerm(String leader) {
      this.leader = leader;
    }
  }

  /** Observed dispatcher session of one agent. */
  private static final class ObservedSession {
    private AgentTalk request;
    private AgentTalk lastContact;
    private String id = "";
    private long periodNanos = Long.MAX_VALUE;
  }

  /** By term, which has one leader at most. Looked up only, never iterated. */
  private final Map<Long, LeaderTerm> terms = new HashMap<>();

  AgentsInSession(SharedHistory shared, Consumer<Violation> violations) {
    super("agents-in-session", violations);
  }

  @Override
  public void talked(AgentTalk talk) {
    LeaderTerm leaderTerm = terms.get(talk.term());
    if (leaderTerm == null) {
      leaderTerm = new LeaderTerm(talk.leader());
      terms.put(talk.term(), leaderTerm);
    }
    ObservedSession session =
        leaderTerm.sessions.computeIfAbsent(talk.nodeId(), _ -> new ObservedSession());
    SwarmMessage message = talk.message();
    if (message.hasSessionRequest()) {
      session.request = talk;
    } else if (message.hasSessionReply()) {
      onReply(session, message.getSessionReply());
    } else if (message.hasHeartbeatReply() && !message.getHeartbeatReply().hasError()) {
      onReply(talk, session, message.getHeartbeatReply());
    }
  }

  /**
   * Records a session reply. An agent may send two requests before a reply, and updates within a
   * session are also replies.
   */
  private static void onReply(ObservedSession session, SessionReply reply) {
    if (!reply.hasError()) {
      session.id = reply.getSessionId();
      session.lastContact = session.request == null ? session.lastContact : session.request;
    }
    session.request = null;
  }

  private void onReply(AgentTalk talk, ObservedSession session, HeartbeatReply reply) {
    if (!reply.getSessionId().equals(session.id)) {
      report(
          talk.timeNanos(),
          "%s accepted a heartbeat from node %s in session %s; %s"
              .formatted(
                  talk.leader(),
                  talk.nodeId(),
                  reply.getSessionId(),
                  session.id.isEmpty()
                      ? "it never opened a session for that node"
                      : "the latest session of that node is " + session.id));
    }
    session.lastContact = talk;
    session.periodNanos = reply.getPeriod();
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event
          .about(ObjectKind.NODE)
          .filter(change -> change.before().isPresent() && change.after().isPresent())
          .filter(change -> isDown(change.object()) && !isDown(change.before().get()))
          .ifPresent(change -> checkMarkedDown(commit, change.object()));
    }
  }

  private static boolean isDown(Node node) {
    return node.getStatus().getState() == NodeStatus.State.DOWN;
  }

  private void checkMarkedDown(StoreCommit commit, Node node) {
    LeaderTerm leaderTerm = terms.get(commit.term());
    ObservedSession session = leaderTerm == null ? null : leaderTerm.sessions.get(node.getId());
    if (session == null || session.lastContact == null) {
      return;
    }
    long period =
        Defaults.heartbeatPeriodNanos(commit.store().cluster().orElse(Cluster.getDefaultInstance()))
            - SPREAD_NANOS;
    long needed = (long) (TOLERANCE * GRACE_FACTOR * Math.min(period, session.periodNanos));
    long silence = commit.timeNanos() - session.lastContact.timeNanos();
    if (silence < needed) {
      report(
          commit,
          "%s marked node %s down %d ms after its last message; the timeout is at least %d ms"
              .formatted(
                  leaderTerm.leader,
                  node.getId(),
                  TimeUnit.NANOSECONDS.toMillis(silence),
                  TimeUnit.NANOSECONDS.toMillis(needed)));
    }
  }
}
