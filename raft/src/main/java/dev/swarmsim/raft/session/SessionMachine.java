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
  public static final int DEFAULT_MAX_SESSIONS = 10_000;

  /** Maximum number of unacknowledged results cached per session. */
  public static final int MAX_CACHED_RESULTS = 1024;

  /**
   * Former name of {@link #DEFAULT_MAX_SESSIONS}.
   *
   * @deprecated use {@link #DEFAULT_MAX_SESSIONS}
   */
  @Deprecated public static final int DEFAULT_MOST_SESSIONS = DEFAULT_MAX_SESSIONS;

  /**
   * Former name of {@link #MAX_CACHED_RESULTS}.
   *
   * @deprecated use {@link #MAX_CACHED_RESULTS}
   */
  @Deprecated public static final int MOST_ANSWERS = MAX_CACHED_RESULTS;

  private final StateMachine application;
  private final int maxSessions;
  private final SortedMap<Long, ClientSession> sessions = new TreeMap<>();
  private final SortedMap<Long, ClientSession> byLastUse = new TreeMap<>();

  /** Creates a wrapper with a limit of {@link #DEFAULT_MAX_SESSIONS}. */
  public SessionMachine(StateMachine application) {
    this(application, DEFAULT_MAX_SESSIONS);
  }

  /**
   * Creates a wrapper with the given session limit.
   *
   * @param maxSessions at least 1; must be the same on all members and never change
   */
  public SessionMachine(StateMachine application, int maxSessions) {
    if (maxSessions < 1) {
      throw new IllegalArgumentException("maxSessions must be at least 1, not " + maxSessions);
    }
    this.application = application;
    this.maxSessions = maxSessions;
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
    SessionAnswer result =
        switch (decoded) {
          case SessionCommand.Open() -> open(index);
          case SessionCommand.Alone(var alone) ->
              new SessionAnswer.Done(application.apply(index, alone));
          case SessionCommand.InSession in -> inSession(index, in);
        };
    return result.encode();
  }

  /**
   * Opens a session whose id is the log index, evicting the least recently used one if necessary.
   */
  private SessionAnswer open(long index) {
    while (sessions.size() >= maxSessions) {
      sessions.remove(byLastUse.remove(byLastUse.firstKey()).id());
    }
    add(new ClientSession(index));
    return new SessionAnswer.Opened(index);
  }

  private void add(ClientSession session) {
    sessions.put(session.id(), session);
    byLastUse.put(session.lastUsed(), session);
  }

  private SessionAnswer inSession(long index, SessionCommand.InSession command) {
    ClientSession session = sessions.get(command.session());
    if (session == null) {
      return new SessionAnswer.Expired(command.session());
    }
    byLastUse.remove(session.lastUsed());
    SessionAnswer result =
        session.apply(
            index, command, MAX_CACHED_RESULTS, () -> application.apply(index, command.command()));
    byLastUse.put(session.lastUsed(), session);
    return result;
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
    wire.getSessionsList().forEach(one -> add(ClientSession.fromWire(one)));
    application.restore(wire.getApplication());
  }
}
