package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.session.SessionUpkeep;
import dev.swarmsim.simulator.machine.FaultEffect;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Follows the sessions in the committed log, independently of the members' session tables. */
final class SessionLog {
  private static final int KEPT_COMMANDS = 6;

  /** The open sessions, with the sequence numbers that their clients have not released. */
  private final Map<Long, SortedSet<Long>> open = new HashMap<>();

  private final ArrayDeque<ByteString> latest = new ArrayDeque<>();
  private long lastIndex;
  private long maxUnreleased;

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
    SessionCommand decoded;
    try {
      decoded = SessionCommand.decode(command);
    } catch (IllegalArgumentException malformed) {
      return; // A test has proposed it directly, and the members ignore it too.
    }
    switch (decoded) {
      case SessionCommand.Open() -> open.put(lastIndex, new TreeSet<>());
      case SessionCommand.Alone alone -> {
        // A repetition would be applied again.
      }
      case SessionCommand.InSession in -> {
        track(in);
        latest.add(command);
        if (latest.size() > KEPT_COMMANDS) {
          latest.removeFirst();
        }
      }
    }
  }

  private void track(SessionCommand.InSession command) {
    SortedSet<Long> unreleased = open.get(command.session());
    if (unreleased != null) {
      unreleased.headSet(command.lowestUnanswered()).clear();
      unreleased.add(command.sequence());
      maxUnreleased = Math.max(maxUnreleased, open.values().stream().mapToLong(Set::size).sum());
    }
  }

  /** Returns the most commands that clients could still retry, at any point of the log. */
  long maxUnreleased() {
    return maxUnreleased;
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
