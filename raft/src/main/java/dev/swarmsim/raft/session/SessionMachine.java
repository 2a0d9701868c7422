package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.host.HostedState;
import dev.swarmsim.raft.host.StateMachine;

/**
 * Wraps a state machine with client sessions that deduplicate retried commands. Takes {@link
 * SessionCommand}s and returns {@link SessionAnswer}s. The snapshots of a {@link
 * dev.swarmsim.raft.host.StreamingStateMachine} are still streamed.
 */
public final class SessionMachine implements StateMachine {
  /** Default limit on open sessions. */
  public static final int DEFAULT_MAX_SESSIONS = 10_000;

  /** Maximum number of unacknowledged results cached per session. */
  public static final int MAX_CACHED_RESULTS = 1024;

  private final SessionTable table;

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
    this.table = new SessionTable(application.hosted(), maxSessions);
  }

  @Override
  public ByteString apply(long index, ByteString command) {
    return table.apply(index, command);
  }

  @Override
  public ByteString snapshot() {
    return table.snapshot();
  }

  @Override
  public void restore(ByteString snapshot) {
    table.restore(snapshot);
  }

  /** Returns the number of open sessions. Call it on the event loop, as in a read. */
  public int openSessions() {
    return table.openSessions();
  }

  /** Returns the estimated heap of the cached results. Call it on the event loop, as in a read. */
  public long cachedResultBytes() {
    return table.cachedBytes();
  }

  /** Returns this machine as a member runs it. */
  @Override
  public HostedState hosted() {
    return table;
  }
}
