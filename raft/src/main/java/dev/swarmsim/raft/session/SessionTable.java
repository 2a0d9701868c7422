package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.host.HostedState;
import dev.swarmsim.raft.host.SnapshotWriter;
import dev.swarmsim.raft.session.wire.WireSessions;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The client sessions around an application's state.
 *
 * <p>A snapshot is a {@code WireSessions} with the application's state inside. If the application
 * streams, it is a zero byte, which begins no protobuf message, then a length-delimited {@code
 * WireSessions}, and then the application's stream. Both forms are restored into any application.
 */
final class SessionTable implements HostedState {
  private static final int STREAMED = 0;
  private static final long NO_LIMIT = 0;

  private final HostedState application;
  private final int maxSessions;
  private OpenSessions sessions = new OpenSessions();

  /** From the latest {@link SessionUpkeep}. */
  private long maxResultBytes = NO_LIMIT;

  SessionTable(HostedState application, int maxSessions) {
    this.application = application;
    this.maxSessions = maxSessions;
  }

  @Override
  public ByteString apply(long index, ByteString command) {
    return execute(index, command, inner -> Optional.of(application.apply(index, inner))).encode();
  }

  /** Sessions are in memory, so they need the commands that the application has on its disk. */
  @Override
  public void replay(long index, ByteString command) {
    var _ =
        execute(
            index,
            command,
            inner -> {
              application.replay(index, inner);
              return Optional.empty();
            });
  }

  private SessionAnswer execute(
      long index, ByteString command, Function<ByteString, Optional<ByteString>> apply) {
    SessionCommand decoded;
    try {
      decoded = SessionCommand.decode(command);
    } catch (IllegalArgumentException e) {
      // A client's invalid command must not stop the members.
      return SessionUpkeep.decode(command)
          .map(this::applyUpkeep)
          .orElseGet(() -> new SessionAnswer.Malformed(e.getMessage()));
    }
    return switch (decoded) {
      case SessionCommand.Open() -> open(index);
      case SessionCommand.Alone(var alone) ->
          new SessionAnswer.Done(apply.apply(alone).orElse(ByteString.EMPTY));
      case SessionCommand.InSession in -> inSession(index, in, () -> apply.apply(in.command()));
    };
  }

  private SessionAnswer applyUpkeep(SessionUpkeep upkeep) {
    maxResultBytes = upkeep.maxResultBytes();
    sessions.find(upkeep.closeSession()).ifPresent(sessions::remove);
    sessions.trimTo(maxResultBytes);
    return new SessionAnswer.Done(ByteString.EMPTY);
  }

  @Override
  public int supportedVersion() {
    return SessionUpkeep.VERSION;
  }

  @Override
  public int requiredVersion() {
    return maxResultBytes == NO_LIMIT ? 0 : SessionUpkeep.VERSION;
  }

  @Override
  public int versionFor(ByteString command) {
    return SessionUpkeep.decode(command).isPresent() ? SessionUpkeep.VERSION : 0;
  }

  /** Asks for the limit only when it is near, so that an upgrade can be undone until then. */
  @Override
  public Optional<ByteString> upkeep(long limit) {
    boolean due =
        maxResultBytes == NO_LIMIT ? sessions.cachedBytes() > limit / 4 : maxResultBytes != limit;
    return due ? firstCommand(limit) : Optional.empty();
  }

  @Override
  public Optional<ByteString> firstCommand(long limit) {
    return Optional.of(new SessionUpkeep(limit, 0).encode());
  }

  int openSessions() {
    return sessions.size();
  }

  @Override
  public long cachedBytes() {
    return sessions.cachedBytes();
  }

  /**
   * Opens a session whose id is the log index, evicting the least recently used one if necessary.
   */
  private SessionAnswer open(long index) {
    while (sessions.size() >= maxSessions) {
      sessions.removeLeastRecentlyUsed();
    }
    sessions.add(new ClientSession(index));
    return new SessionAnswer.Opened(index);
  }

  private SessionAnswer inSession(
      long index, SessionCommand.InSession command, Supplier<Optional<ByteString>> apply) {
    ClientSession session = sessions.find(command.session()).orElse(null);
    if (session == null) {
      return new SessionAnswer.Expired(command.session());
    }
    sessions.untrack(session);
    SessionAnswer result = session.apply(index, command, SessionMachine.MAX_CACHED_RESULTS, apply);
    sessions.track(session);
    if (maxResultBytes != NO_LIMIT) {
      sessions.trimTo(maxResultBytes);
    }
    return result;
  }

  @Override
  public SnapshotWriter capture() {
    var wire = WireSessions.newBuilder().setMaxResultBytes(maxResultBytes);
    sessions.all().forEach(session -> wire.addSessions(session.toWire()));
    SnapshotWriter state = application.capture();
    if (streams()) {
      return out -> {
        out.write(STREAMED);
        wire.build().writeDelimitedTo(out);
        state.writeTo(out);
      };
    }
    return out -> {
      ByteString.Output whole = ByteString.newOutput();
      state.writeTo(whole);
      wire.setApplication(whole.toByteString()).build().writeTo(out);
    };
  }

  @Override
  public Runnable load(InputStream in) throws IOException {
    return read(in, false);
  }

  @Override
  public Runnable reload(InputStream in) throws IOException {
    return read(in, true);
  }

  private Runnable read(InputStream source, boolean stored) throws IOException {
    var in = new PushbackInputStream(source);
    int first = in.read();
    if (first > STREAMED) {
      in.unread(first);
    }
    WireSessions wire = parse(in, first == STREAMED);
    InputStream state = first == STREAMED ? source : wire.getApplication().newInput();
    Runnable rest = stored ? application.reload(state) : application.load(state);
    return () -> {
      sessions = new OpenSessions();
      maxResultBytes = wire.getMaxResultBytes();
      wire.getSessionsList().forEach(one -> sessions.add(ClientSession.fromWire(one)));
      rest.run();
    };
  }

  private static WireSessions parse(InputStream in, boolean streamed) throws IOException {
    String advice = "the snapshot holds no sessions: was it taken without a SessionMachine?";
    try {
      return Optional.ofNullable(
              streamed ? WireSessions.parseDelimitedFrom(in) : WireSessions.parseFrom(in))
          .orElseThrow(() -> new IllegalArgumentException(advice));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(advice, e);
    }
  }

  @Override
  public boolean streams() {
    return application.streams();
  }

  @Override
  public long storedIndex() {
    return application.storedIndex();
  }
}
