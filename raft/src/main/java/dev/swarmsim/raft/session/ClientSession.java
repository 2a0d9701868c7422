package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.session.wire.WireKeptAnswer;
import dev.swarmsim.raft.session.wire.WireSession;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Deduplication state of one client: cached results by sequence number. */
final class ClientSession {
  private final long id;
  private final SortedMap<Long, ByteString> results = new TreeMap<>();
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

  SessionAnswer apply(
      long index, SessionCommand.InSession command, int maxResults, Supplier<ByteString> apply) {
    lastUsed = index;
    settleBelow(command.lowestUnanswered());
    if (command.sequence() < lowestUnanswered) {
      return new SessionAnswer.Settled(command.sequence());
    }
    ByteString known = results.get(command.sequence());
    if (known != null) {
      return new SessionAnswer.Done(known);
    }
    ByteString result = apply.get();
    results.put(command.sequence(), result);
    if (results.size() > maxResults) {
      settleBelow(results.firstKey() + 1);
    }
    return new SessionAnswer.Done(result);
  }

  /**
   * Drops results below the sequence. The bound only rises, or a command could be applied twice.
   */
  private void settleBelow(long sequence) {
    lowestUnanswered = Math.max(lowestUnanswered, sequence);
    results.headMap(lowestUnanswered).clear();
  }

  WireSession toWire() {
    var wire =
        WireSession.newBuilder()
            .setId(id)
            .setLastUsed(lastUsed)
            .setLowestUnanswered(lowestUnanswered);
    results.forEach(
        (sequence, result) ->
            wire.addAnswers(WireKeptAnswer.newBuilder().setSequence(sequence).setAnswer(result)));
    return wire.build();
  }

  static ClientSession fromWire(WireSession wire) {
    var session = new ClientSession(wire.getId());
    session.lastUsed = wire.getLastUsed();
    session.lowestUnanswered = wire.getLowestUnanswered();
    wire.getAnswersList()
        .forEach(kept -> session.results.put(kept.getSequence(), kept.getAnswer()));
    return session;
  }
}
