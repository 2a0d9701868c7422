package dev.swarmsim.raft.session;

import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The sessions by id and by last use, and the size of their cached results.
 *
 * <p>Only the number of commands decides which are forgotten, and so whether a command is applied.
 * The size of results decides only which are dropped: it may differ between members, because a
 * state machine with its own disk loses results in a restart.
 */
final class OpenSessions {
  /** Estimated heap of a cached result besides its bytes. */
  private static final int RESULT_HEAP_BYTES = 128;

  private final SortedMap<Long, ClientSession> byId = new TreeMap<>();
  private final NavigableMap<Long, ClientSession> byLastUse = new TreeMap<>();
  private long commands;
  private long resultBytes;

  // Sessions that were last used before these indexes have no commands, or no results.
  private long commandsFrom;
  private long resultsFrom;

  int size() {
    return byId.size();
  }

  /** Returns the sessions in the order of their ids. */
  Collection<ClientSession> all() {
    return byId.values();
  }

  /** Returns the estimated heap of the cached results. */
  long cachedBytes() {
    return resultBytes + commands * RESULT_HEAP_BYTES;
  }

  Optional<ClientSession> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  void add(ClientSession session) {
    byId.put(session.id(), session);
    track(session);
  }

  void remove(ClientSession session) {
    byId.remove(session.id());
    untrack(session);
  }

  void removeLeastRecentlyUsed() {
    remove(byLastUse.firstEntry().getValue());
  }

  /** Takes a session out of the order and the sums, before it changes. */
  void untrack(ClientSession session) {
    byLastUse.remove(session.lastUsed());
    commands -= session.commands();
    resultBytes -= session.resultBytes();
  }

  /** Puts a session back after a change. */
  void track(ClientSession session) {
    byLastUse.put(session.lastUsed(), session);
    commands += session.commands();
    resultBytes += session.resultBytes();
  }

  /**
   * Frees the least recently used sessions until the rest fit. Commands may take half of the limit,
   * and always as much as one client needs.
   */
  void trimTo(long maxBytes) {
    long maxCommands =
        Math.max(SessionMachine.MAX_CACHED_RESULTS, maxBytes / 2 / RESULT_HEAP_BYTES);
    while (commands > maxCommands) {
      ClientSession oldest = byLastUse.ceilingEntry(commandsFrom).getValue();
      if (oldest.commands() == 0) {
        commandsFrom = oldest.lastUsed() + 1;
      } else {
        untrack(oldest);
        oldest.settleOldest();
        track(oldest);
      }
    }
    while (resultBytes > 0 && cachedBytes() > maxBytes) {
      ClientSession oldest = byLastUse.ceilingEntry(resultsFrom).getValue();
      long excess = cachedBytes() - maxBytes;
      if (oldest.resultBytes() == 0) {
        resultsFrom = oldest.lastUsed() + 1;
      } else {
        untrack(oldest);
        oldest.dropResults(excess);
        track(oldest);
      }
    }
  }
}
