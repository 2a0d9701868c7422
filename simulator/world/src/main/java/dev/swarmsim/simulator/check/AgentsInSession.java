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
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks that a leader marks a node down only after three heartbeat periods of silence, and accepts
 * heartbeats only in the node's latest dispatcher session.
 *
 * <p>Each period has a random jitter of ±0.5 s, and the check only sees the periods sent in
 * replies, so it accepts 90% of the shortest timeout. It skips a leader whose clock was stepped in
 * the meantime, because the leader measures on that clock.
 */
final class AgentsInSession extends StoreCheck {
  private static final int GRACE_FACTOR = 3;
  private static final double TOLERANCE = 0.9;
  private static final long SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The leader and the dispatcher sessions of one term. */
  private static final class Office {
    private final String leader;
    private final TreeMap<String, Session> sessions = new TreeMap<>();

    Office(String leader) {
      this.leader = leader;
    }
  }

  /** Observed dispatcher session of one agent. */
  private static final class Session {
    private AgentTalk asked;
    private AgentTalk heard;
    private String id = "";
    private long periodNanos = Long.MAX_VALUE;
  }

  /** By term, which has one leader at most. Looked up only, never iterated. */
  private final TreeMap<Long, Office> offices = new TreeMap<>();

  private final Clocks clocks = new Clocks();

  AgentsInSession(SharedHistory shared, Consumer<Violation> breaches) {
    super("agents-in-session", breaches);
  }

  @Override
  public void worldChanged(Connectivity world) {
    clocks.look(world);
  }

  @Override
  public void talked(AgentTalk talk) {
    Office office = offices.computeIfAbsent(talk.term(), term -> new Office(talk.leader()));
    Session session = office.sessions.computeIfAbsent(talk.nodeId(), node -> new Session());
    SwarmMessage message = talk.message();
    if (message.hasSessionRequest()) {
      session.asked = talk;
    } else if (message.hasSessionReply()) {
      answered(session, message.getSessionReply());
    } else if (message.hasHeartbeatReply() && !message.getHeartbeatReply().hasError()) {
      answered(talk, session, message.getHeartbeatReply());
    }
  }

  /**
   * Records a session reply. An agent may send two requests before a reply, and updates within a
   * session are also replies.
   */
  private static void answered(Session session, SessionReply reply) {
    if (!reply.hasError()) {
      session.id = reply.getSessionId();
      session.heard = session.asked == null ? session.heard : session.asked;
    }
    session.asked = null;
  }

  private void answered(AgentTalk talk, Session session, HeartbeatReply reply) {
    if (!reply.getSessionId().equals(session.id)) {
      breach(
          talk.timeNanos(),
          "%s took a heartbeat of node %s in session %s; %s"
              .formatted(
                  talk.leader(),
                  talk.nodeId(),
                  reply.getSessionId(),
                  session.id.isEmpty()
                      ? "it has opened none for it"
                      : "the one it opened last is " + session.id));
    }
    session.heard = talk;
    session.periodNanos = reply.getPeriod();
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event
          .about(ObjectKind.NODE)
          .filter(change -> change.before().isPresent() && change.after().isPresent())
          .filter(change -> isDown(change.object()) && !isDown(change.before().get()))
          .ifPresent(change -> takenForDead(commit, change.object()));
    }
  }

  private static boolean isDown(Node node) {
    return node.getStatus().getState() == NodeStatus.State.DOWN;
  }

  private void takenForDead(StoreCommit commit, Node node) {
    Office office = offices.get(commit.term());
    Session session = office == null ? null : office.sessions.get(node.getId());
    if (session == null
        || session.heard == null
        || !clocks.steadySince(session.heard.timeNanos(), office.leader)) {
      return;
    }
    long period =
        Defaults.heartbeatPeriodNanos(commit.store().cluster().orElse(Cluster.getDefaultInstance()))
            - SPREAD_NANOS;
    long needed = (long) (TOLERANCE * GRACE_FACTOR * Math.min(period, session.periodNanos));
    long silence = commit.timeNanos() - session.heard.timeNanos();
    if (silence < needed) {
      breach(
          commit,
          "%s takes node %s for dead, of which it heard %d ms ago; it has to wait for %d ms at least"
              .formatted(
                  office.leader,
                  node.getId(),
                  TimeUnit.NANOSECONDS.toMillis(silence),
                  TimeUnit.NANOSECONDS.toMillis(needed)));
    }
  }
}
