package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A reference model of sessions that never forgets anything. */
final class SessionModel {
  private final int maxSessions;
  private final List<Long> byLastUse = new ArrayList<>();
  private final SortedMap<String, String> results = new TreeMap<>();
  private final SortedMap<Long, SortedSet<Long>> requested = new TreeMap<>();
  private int applied;

  SessionModel(int maxSessions) {
    this.maxSessions = maxSessions;
  }

  SessionAnswer apply(long index, SessionCommand command) {
    return switch (command) {
      case SessionCommand.Open() -> {
        if (byLastUse.size() == maxSessions) {
          byLastUse.removeFirst();
        }
        byLastUse.add(index);
        requested.put(index, new TreeSet<>());
        yield new SessionAnswer.Opened(index);
      }
      case SessionCommand.Alone(var alone) -> done(application(alone));
      case SessionCommand.InSession in -> inSession(in);
    };
  }

  private SessionAnswer inSession(SessionCommand.InSession in) {
    if (!byLastUse.remove((Long) in.session())) {
      return new SessionAnswer.Expired(in.session());
    }
    byLastUse.add(in.session());
    requested.get(in.session()).add(in.lowestUnanswered());
    if (in.sequence() < requested.get(in.session()).last()) {
      return new SessionAnswer.Settled(in.sequence());
    }
    return done(
        results.computeIfAbsent(
            in.session() + "/" + in.sequence(), _ -> application(in.command())));
  }

  private String application(ByteString command) {
    applied++;
    return applied + ". " + command.toStringUtf8();
  }

  private static SessionAnswer done(String result) {
    return new SessionAnswer.Done(ByteString.copyFromUtf8(result));
  }
}
