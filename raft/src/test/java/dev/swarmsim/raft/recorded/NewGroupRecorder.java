package dev.swarmsim.raft.recorded;

import static dev.swarmsim.raft.recorded.SessionRecorder.command;
import static dev.swarmsim.raft.recorded.SessionRecorder.send;

import dev.swarmsim.raft.host.RaftServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the log of a new group, with no snapshot. Run it like {@link EndedSessionRecorder}. */
final class NewGroupRecorder {
  private NewGroupRecorder() {}

  /** Writes into the directory, prints the id of the session, and halts like a killed process. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[0]);
    RaftServer server = SessionRecorder.start(directory);
    long session = SessionRecorder.open(server);
    send(server, command(session, 1, 1, "a"));
    send(server, command(session, 2, 1, "b"));
    SessionRecorder.halt(directory, List.of(session));
  }
}
