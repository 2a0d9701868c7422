package dev.swarmsim.raft.recorded;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.SnapshotWriter;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.host.StreamingStateMachine;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Writes the recorded member with a streamed snapshot and client sessions. Uses public classes
 * only, so that it runs against the program of a release:
 *
 * <pre>java -cp cli/target/swarmsim.jar SessionRecorder.java DIRECTORY</pre>
 */
final class SessionRecorder {
  static final String CLUSTER = "transcript";
  static final MemberId ID = new MemberId(1);
  static final int MAX_SESSIONS = 3;

  private SessionRecorder() {}

  /** Appends each command to a text, and returns the text. */
  static final class Transcript implements StreamingStateMachine {
    private ByteString text = ByteString.EMPTY;

    String text() {
      return text.toStringUtf8();
    }

    @Override
    public ByteString apply(long index, ByteString command) {
      text = text.concat(ByteString.copyFrom(command.toByteArray()));
      return text;
    }

    @Override
    public SnapshotWriter captureSnapshot() {
      return text::writeTo;
    }

    @Override
    public void restoreSnapshot(InputStream in) throws IOException {
      text = ByteString.readFrom(in);
    }
  }

  /** Writes into the directory, prints the ids of the sessions, and halts like a killed process. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[0]);
    RaftServer server = start(directory);
    long expired = open(server);
    send(server, command(expired, 1, 1, "a"));
    long busy = open(server);
    long idle = open(server);
    send(server, command(idle, 1, 1, "b"));
    long latest = open(server);
    send(server, command(busy, 1, 1, "c"));
    send(server, command(busy, 2, 2, "d"));
    send(server, command(busy, 3, 2, "e"));
    awaitSnapshot(server, directory);
    send(server, command(latest, 1, 1, "f"));
    halt(directory, List.of(expired, busy, idle, latest));
  }

  static RaftServer start(Path directory) throws InterruptedException {
    var founders = Configuration.of(List.of(new Member(ID, LoopbackPorts.freeAddress(), "")));
    RaftServer server =
        RaftServer.start(
            RaftServerOptions.founder(ID, CLUSTER, founders, new Storage.Files(directory))
                .snapshotEveryEntries(12)
                .build(),
            new SessionMachine(new Transcript(), MAX_SESSIONS));
    while (server.status().leader().isEmpty()) {
      TimeUnit.MILLISECONDS.sleep(20);
    }
    return server;
  }

  static void awaitSnapshot(RaftServer server, Path directory)
      throws IOException, InterruptedException {
    while (!hasSnapshot(directory)) {
      send(server, new SessionCommand.Alone(ByteString.EMPTY));
      TimeUnit.MILLISECONDS.sleep(500);
    }
  }

  static void halt(Path directory, List<Long> sessions) throws IOException {
    System.out.println(sessions);
    Files.delete(directory.resolve("LOCK"));
    Runtime.getRuntime().halt(0);
  }

  static SessionCommand command(long session, long sequence, long lowestUnanswered, String text) {
    return new SessionCommand.InSession(
        session, sequence, lowestUnanswered, ByteString.copyFromUtf8(text));
  }

  static long open(RaftServer server) {
    return ((SessionAnswer.Opened) send(server, new SessionCommand.Open())).session();
  }

  static SessionAnswer send(RaftServer server, SessionCommand command) {
    return SessionAnswer.decode(server.propose(command.encode()).join());
  }

  private static boolean hasSnapshot(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("raft"))) {
      return files.anyMatch(file -> file.toString().endsWith(".snap"));
    }
  }
}
