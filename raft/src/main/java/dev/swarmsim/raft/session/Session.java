package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.session.wire.WireKeptAnswer;
import dev.swarmsim.raft.session.wire.WireSession;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Deduplication state of one client: cached results by sequence number. */
final class Session {
  private final long id;
  private final SortedMap<Long, ByteString> answers = new TreeMap<>();
  private long lastUsed;
  private long lowestUnanswered = 1;

  Session(long id) {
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
      long index, SessionCommand.InSession command, int mostAnswers, Supplier<ByteString> apply) {
    lastUsed = index;
    settleBelow(command.lowestUnanswered());
    if (command.sequence() < lowestUnanswered) {
      return new SessionAnswer.Settled(command.sequence());
    }
    ByteString known = answers.get(command.sequence());
    if (known != null) {
      return new SessionAnswer.Done(known);
    }
    ByteString answer = apply.get();
    answers.put(command.sequence(), answer);
    if (answers.size() > mostAnswers) {
      settleBelow(answers.firstKey() + 1);
    }
    return new SessionAnswer.Done(answer);
  }

  /**
   * Drops results below the sequence. The bound only rises, or a command could be applied twice.
   */
  private void settleBelow(long sequence) {
    lowestUnanswered = Math.max(lowestUnanswered, sequence);
    answers.headMap(lowestUnanswered).clear();
  }

  WireSession toWire() {
    var wire =
        WireSession.newBuilder()
            .setId(id)
            .setLastUsed(lastUsed)
            .setLowestUnanswered(lowestUnanswered);
    answers.forEach(
        (sequence, answer) ->
            wire.addAnswers(WireKeptAnswer.newBuilder().setSequence(sequence).setAnswer(answer)));
    return wire.build();
  }

  static Session fromWire(WireSession wire) {
    var session = new Session(wire.getId());
    session.lastUsed = wire.getLastUsed();
    session.lowestUnanswered = wire.getLowestUnanswered();
    wire.getAnswersList()
        .forEach(kept -> session.answers.put(kept.getSequence(), kept.getAnswer()));
    return session;
  }
}
