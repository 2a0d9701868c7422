package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.session.wire.WireKeptAnswer;
import dev.swarmsim.raft.session.wire.WireSession;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Deduplication state of one client: cached results by sequence number. */
final class ClientSession {
  private final long id;

  /**
   * A result is empty if it was dropped, or if a state machine with its own disk applied the
   * command before a restart. Which are empty may differ between members, but the keys may not.
   */
  private final SortedMap<Long, Optional<ByteString>> results = new TreeMap<>();

  private long resultBytes;
  private long lastUsed;
  private long lowestUnanswered = 1;

  ClientSession(long id) {
    this.id = id;
    this.lastUsed = id;
  }

  /** Returns the index of the entry that opened the session. */
  long id() {
    return id;
  }

  /** Returns the index of the session's latest entry, which is unique among sessions. */
  long lastUsed() {
    return lastUsed;
  }

  /** Returns the number of commands that are known as applied, with or without their results. */
  int commands() {
    return results.size();
  }

  long resultBytes() {
    return resultBytes;
  }

  /** Forgets the oldest command, and so rejects it and all with lower numbers from now on. */
  void settleOldest() {
    settleBelow(results.firstKey() + 1);
  }

  /** Drops the oldest results until that many bytes are free. Their commands stay known. */
  void dropResults(long bytes) {
    long goal = Math.max(0, resultBytes - bytes);
    for (Map.Entry<Long, Optional<ByteString>> cached : results.entrySet()) {
      if (resultBytes <= goal) {
        return;
      }
      resultBytes -= size(cached.setValue(Optional.empty()));
    }
  }

  private static int size(Optional<ByteString> result) {
    return result.isPresent() ? result.get().size() : 0;
  }

  SessionAnswer apply(
      long index,
      SessionCommand.InSession command,
      int maxResults,
      Supplier<Optional<ByteString>> apply) {
    lastUsed = index;
    settleBelow(command.lowestUnanswered());
    if (command.sequence() < lowestUnanswered) {
      return new SessionAnswer.Settled(command.sequence());
    }
    Optional<ByteString> result =
        results.computeIfAbsent(
            command.sequence(),
            _ -> {
              Optional<ByteString> first = apply.get();
              resultBytes += size(first);
              return first;
            });
    if (results.size() > maxResults) {
      settleOldest();
    }
    return result.isPresent()
        ? new SessionAnswer.Done(result.get())
        : new SessionAnswer.Settled(command.sequence());
  }

  /**
   * Drops results below the sequence. The bound only rises, or a command could be applied twice.
   */
  private void settleBelow(long sequence) {
    lowestUnanswered = Math.max(lowestUnanswered, sequence);
    while (!results.isEmpty() && results.firstKey() < lowestUnanswered) {
      resultBytes -= size(results.remove(results.firstKey()));
    }
  }

  WireSession toWire() {
    var wire =
        WireSession.newBuilder()
            .setId(id)
            .setLastUsed(lastUsed)
            .setLowestUnanswered(lowestUnanswered);
    results.forEach((sequence, result) ->
        wire.addAnswers(
            WireKeptAnswer.newBuilder()
                .setSequence(sequence)
                .setAnswer(result.orElse(ByteString.EMPTY))
                .setLost(result.isEmpty())));
    return wire.build();
  }

  static ClientSession fromWire(WireSession wire) {
    var session = new ClientSession(wire.getId());
    session.lastUsed = wire.getLastUsed();
    session.lowestUnanswered = wire.getLowestUnanswered();
    wire.getAnswersList()
        .forEach(kept ->
            session.results.put(
                kept.getSequence(),
                kept.getLost() ? Optional.empty() : Optional.of(kept.getAnswer())));
    session.resultBytes = session.results.values().stream().mapToLong(ClientSession::size).sum();
    return session;
  }
}
