package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.session.wire.WireSessions;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Wraps a state machine with client sessions that deduplicate retried commands. Takes {@link
 * SessionCommand}s and returns {@link SessionAnswer}s.
 */
public final class SessionMachine implements StateMachine {
  /** Default limit on open sessions. */
  public static final int DEFAULT_MOST_SESSIONS = 10_000;

  /** Maximum number of unacknowledged results cached per session. */
  public static final int MOST_ANSWERS = 1024;

  private final StateMachine application;
  private final int mostSessions;
  private final SortedMap<Long, Session> sessions = new TreeMap<>();
  private final SortedMap<Long, Session> byLastUse = new TreeMap<>();

  /** Creates a wrapper with a limit of {@link #DEFAULT_MOST_SESSIONS}. */
  public SessionMachine(StateMachine application) {
    this(application, DEFAULT_MOST_SESSIONS);
  }

  /**
   * Creates a wrapper with the given session limit.
   *
   * @param mostSessions at least 1; must be the same on all members and never change
   */
  public SessionMachine(StateMachine application, int mostSessions) {
    if (mostSessions < 1) {
      throw new IllegalArgumentException("mostSessions is 1 or more, not " + mostSessions);
    }
    this.application = application;
    this.mostSessions = mostSessions;
  }

  @Override
  public ByteString apply(long index, ByteString command) {
    SessionCommand decoded;
    try {
      decoded = SessionCommand.decode(command);
    } catch (IllegalArgumentException e) {
      // A client's invalid command must not stop the members.
      return new SessionAnswer.Malformed(e.getMessage()).encode();
    }
    SessionAnswer answer =
        switch (decoded) {
          case SessionCommand.Open() -> open(index);
          case SessionCommand.Alone(var alone) ->
              new SessionAnswer.Done(application.apply(index, alone));
          case SessionCommand.InSession in -> inSession(index, in);
        };
    return answer.encode();
  }

  /**
   * Opens a session whose id is the log index, evicting the least recently used one if necessary.
   */
  private SessionAnswer open(long index) {
    while (sessions.size() >= mostSessions) {
      sessions.remove(byLastUse.remove(byLastUse.firstKey()).id());
    }
    add(new Session(index));
    return new SessionAnswer.Opened(index);
  }

  private void add(Session session) {
    sessions.put(session.id(), session);
    byLastUse.put(session.lastUsed(), session);
  }

  private SessionAnswer inSession(long index, SessionCommand.InSession command) {
    Session session = sessions.get(command.session());
    if (session == null) {
      return new SessionAnswer.Expired(command.session());
    }
    byLastUse.remove(session.lastUsed());
    SessionAnswer answer =
        session.apply(
            index, command, MOST_ANSWERS, () -> application.apply(index, command.command()));
    byLastUse.put(session.lastUsed(), session);
    return answer;
  }

  @Override
  public ByteString snapshot() {
    var wire = WireSessions.newBuilder().setApplication(application.snapshot());
    sessions.values().forEach(session -> wire.addSessions(session.toWire()));
    return wire.build().toByteString();
  }

  @Override
  public void restore(ByteString snapshot) {
    WireSessions wire;
    try {
      wire = WireSessions.parseFrom(snapshot);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(
          "the snapshot holds no sessions: was it taken without a SessionMachine?", e);
    }
    sessions.clear();
    byLastUse.clear();
    wire.getSessionsList().forEach(one -> add(Session.fromWire(one)));
    application.restore(wire.getApplication());
  }
}
