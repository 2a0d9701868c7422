package dev.swarmsim.raft.recorded;

import static dev.swarmsim.raft.recorded.SessionRecorder.command;
import static dev.swarmsim.raft.recorded.SessionRecorder.open;
import static dev.swarmsim.raft.recorded.SessionRecorder.send;

import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.session.SessionUpkeep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the recorded member with two ended sessions: one ends before its snapshot, and one in its
 * log. Run it like {@link SessionRecorder}.
 */
final class EndedSessionRecorder {
  private EndedSessionRecorder() {}

  /** Writes into the directory, prints the ids of the sessions, and halts like a killed process. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[0]);
    RaftServer server = SessionRecorder.start(directory);
    long endedInSnapshot = open(server);
    long endedInLog = open(server);
    long stillOpen = open(server);
    send(server, command(endedInSnapshot, 1, 1, "a"));
    send(server, command(endedInLog, 1, 1, "b"));
    send(server, command(stillOpen, 1, 1, "c"));
    end(server, endedInSnapshot);
    SessionRecorder.awaitSnapshot(server, directory);
    end(server, endedInLog);
    // A version that skipped the entry before this one would apply it.
    send(server, command(endedInLog, 2, 2, "late"));
    send(server, command(stillOpen, 2, 1, "d"));
    SessionRecorder.halt(directory, List.of(endedInSnapshot, endedInLog, stillOpen));
  }

  /** Logs the entry that a leader logs when a client closes. */
  private static void end(RaftServer server, long session) {
    server
        .proposeIfSupported(new SessionUpkeep(server.options().maxResultBytes(), session).encode())
        .join();
  }
}
