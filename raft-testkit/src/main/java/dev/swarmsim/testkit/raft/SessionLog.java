package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.session.SessionUpkeep;
import dev.swarmsim.simulator.machine.FaultEffect;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows the sessions in the committed log, independently of the members' session tables. */
final class SessionLog {
  private static final int KEPT_COMMANDS = 6;

  private final Set<Long> open = new HashSet<>();
  private final ArrayDeque<ByteString> latest = new ArrayDeque<>();
  private long lastIndex;

  /** Takes entries that any member applies. */
  void add(List<Entry> entries) {
    for (Entry entry : entries) {
      if (entry.index() > lastIndex && entry.payload() instanceof Entry.Command(var command)) {
        lastIndex = entry.index();
        add(command);
      }
    }
  }

  private void add(ByteString command) {
    Optional<SessionUpkeep> upkeep = SessionUpkeep.decode(command);
    if (upkeep.isPresent()) {
      open.remove(upkeep.get().closeSession());
      return;
    }
    switch (SessionCommand.decode(command)) {
      case SessionCommand.Open() -> open.add(lastIndex);
      case SessionCommand.Alone alone -> {
        // A repetition would be applied again.
      }
      case SessionCommand.InSession in -> {
        latest.add(command);
        if (latest.size() > KEPT_COMMANDS) {
          latest.removeFirst();
        }
      }
    }
  }

  /** Returns the last commands in sessions, whose repetition must have no effect. */
  List<ByteString> latestCommands() {
    return List.copyOf(latest);
  }

  /** Checks a member that has applied the whole log. */
  void check(String member, SessionMachine sessions) {
    if (sessions.openSessions() != Math.min(open.size(), SessionMachine.DEFAULT_MAX_SESSIONS)) {
      throw new GroupFinding(
          GroupFinding.SESSIONS_END,
          "%s has %s, but the log leaves %d open"
              .formatted(
                  member, FaultEffect.count(sessions.openSessions(), "session"), open.size()));
    }
  }
}
