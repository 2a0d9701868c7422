package dev.swarmsim.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the effects of one step and tracks unfinished writes. A step has at most one write,
 * which is its first effect.
 */
final class EffectBuffer {
  private static final long NOTHING = Long.MAX_VALUE;

  /** Initial capacity: most steps produce a reply and sometimes a write. */
  private static final int USUAL_EFFECTS = 3;

  private final SafetyRules rules;
  private final boolean savesBeforeSending;
  private List<Effect> effects = new ArrayList<>(USUAL_EFFECTS);
  private long lastNumber;
  private long lastSynced;
  private long durableNumber;

  private boolean ballotChanged;
  private long entriesFrom = NOTHING;
  private Optional<Snapshot> snapshot = Optional.empty();
  private long writtenCommit;

  EffectBuffer(SafetyRules rules, ElectionRules electionRules, long writtenCommit) {
    this.savesBeforeSending = electionRules == ElectionRules.ETCD;
    this.rules = rules;
    this.writtenCommit = writtenCommit;
  }

  void ballotChanged() {
    ballotChanged = true;
    mustSync();
  }

  /** Records that the log changed from this index on. */
  void entriesFrom(long index) {
    entriesFrom = Math.min(entriesFrom, index);
    mustSync();
  }

  void snapshot(Snapshot taken) {
    snapshot = Optional.of(taken);
    mustSync();
  }

  /** Returns the number of the last write that must be synced, including this step's. */
  long lastSynced() {
    return lastSynced;
  }

  boolean durable(long number) {
    return number <= durableNumber;
  }

  void persisted(long number) {
    if (number > lastNumber) {
      throw new IllegalArgumentException(
          "write " + number + " is reported durable, but only " + lastNumber + " were requested");
    }
    durableNumber = Math.max(durableNumber, number);
  }

  /** Sends a message that depends on no write. With {@link ElectionRules#ETCD} it still waits. */
  void send(MemberId to, Message message) {
    if (savesBeforeSending) {
      sendWhenDurable(to, message);
    } else {
      effects.add(new Effect.Send(to, message, 0));
    }
  }

  /** Sends a message once all writes so far, including this step's, are durable. */
  void sendWhenDurable(MemberId to, Message message) {
    long unfinished = durable(lastSynced) ? 0 : lastSynced;
    effects.add(new Effect.Send(to, message, rules.promiseWaitsFor(unfinished)));
  }

  void add(Effect effect) {
    effects.add(effect);
  }

  /** Rejects {@code count} consecutive requests, starting with {@code request}. */
  void reject(long request, Effect.Refusal reason, int count) {
    effects.add(new Effect.Refused(request, reason, count));
  }

  /** Ends the step and returns its effects. */
  List<Effect> flush(Ballot ballot, RaftLog log) {
    boolean sync = ballotChanged || entriesFrom != NOTHING || snapshot.isPresent();
    boolean hardStateChanged = ballotChanged || log.commitIndex() != writtenCommit;
    if (sync || hardStateChanged) {
      effects.addFirst(write(ballot, log, hardStateChanged, sync));
    }
    if (effects.isEmpty()) {
      return List.of();
    }
    List<Effect> done = effects;
    effects = new ArrayList<>(USUAL_EFFECTS);
    return done;
  }

  private Effect.Persist write(Ballot ballot, RaftLog log, boolean hardStateChanged, boolean sync) {
    long number = ++lastNumber;
    List<Entry> entries =
        entriesFrom == NOTHING ? List.of() : log.slice(entriesFrom, log.lastIndex());
    if (sync) {
      log.writing(number, durableAfterwards(log, entries));
    }
    Optional<HardState> hardState =
        hardStateChanged ? Optional.of(ballot.hardState(log.commitIndex())) : Optional.empty();
    var persist = new Effect.Persist(number, hardState, snapshot, entries, sync);
    writtenCommit = log.commitIndex();
    ballotChanged = false;
    entriesFrom = NOTHING;
    snapshot = Optional.empty();
    return persist;
  }

  /** Returns the last index that this write makes durable. */
  private long durableAfterwards(RaftLog log, List<Entry> entries) {
    if (!entries.isEmpty()) {
      return log.lastIndex();
    }
    return snapshot.map(taken -> taken.last().index()).orElse(0L);
  }

  private void mustSync() {
    lastSynced = lastNumber + 1;
  }
}
