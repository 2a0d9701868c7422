package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import java.util.Arrays;
import java.util.List;

/**
 * One member's log as a hash chain. The fingerprint at an index covers that entry and all earlier
 * ones, so two logs are compared by one number.
 */
public final class Fingerprints {
  /** Fingerprint of the empty log. */
  static final long NOTHING = 0x5DEECE66DL;

  private final CommandChecksums checksums;
  private long base;
  private long basePrint = NOTHING;
  private boolean baseKnown = true;
  private int length;
  private long[] prints = new long[64];
  private long[] terms = new long[64];

  Fingerprints(CommandChecksums checksums) {
    this.checksums = checksums;
  }

  void load(DurableState durable, RaftHistory history) {
    rebase(LogPosition.ORIGIN, NOTHING, true);
    durable.snapshot().ifPresent(snapshot -> install(snapshot.last(), history));
    appendAll(durable.entries());
  }

  /** Applies the snapshot and entries that a step persists. */
  void write(Effect.Persist persist, RaftHistory history) {
    if (persist.snapshot().isPresent()) {
      install(persist.snapshot().get().last(), history);
    }
    appendAll(persist.entries());
  }

  private void install(LogPosition last, RaftHistory history) {
    if (last.index() <= lastIndex() && last.index() > base && term(last.index()) == last.term()) {
      return;
    }
    if (last.index() > base) {
      var known = history.committedPrint(last.index());
      rebase(last, known.isPresent() ? known.getAsLong() : 0, known.isPresent());
    }
  }

  private void rebase(LogPosition position, long print, boolean known) {
    base = position.index();
    basePrint = print;
    baseKnown = known;
    length = 0;
  }

  private void appendAll(List<Entry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      append(entries.get(i));
    }
  }

  private void append(Entry entry) {
    if (entry.index() <= base) {
      return;
    }
    if (entry.index() > lastIndex() + 1) {
      throw new IllegalStateException(
          "entry " + entry.position() + " leaves a gap after " + lastIndex());
    }
    length = (int) (entry.index() - base - 1);
    if (length == prints.length) {
      prints = Arrays.copyOf(prints, 2 * length);
      terms = Arrays.copyOf(terms, 2 * length);
    }
    long before = length == 0 ? basePrint : prints[length - 1];
    prints[length] = chain(before, entry);
    terms[length] = entry.term();
    length++;
  }

  /** Returns the index before the first retained fingerprint. */
  public long baseIndex() {
    return base;
  }

  public long lastIndex() {
    return base + length;
  }

  /** Returns whether the fingerprint at an index is known. */
  public boolean covers(long index) {
    return baseKnown && index > base && index <= lastIndex();
  }

  public long print(long index) {
    return prints[(int) (index - base - 1)];
  }

  public long term(long index) {
    return terms[(int) (index - base - 1)];
  }

  private long chain(long before, Entry entry) {
    long own =
        switch (entry.payload()) {
          case Entry.Noop() -> 1;
          case Entry.Command(var data) ->
              (checksums.of(entry.index(), data) << 32) ^ (data.size() + 2L);
          case Entry.Membership(var configuration) -> print(configuration);
        };
    long mixed = (before ^ own) * 0xBF58476D1CE4E5B9L + entry.term() * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 29);
  }

  /**
   * Hashes a configuration explicitly: a record's hash code is slow until the JVM has compiled it.
   */
  private static long print(Configuration configuration) {
    long print = print(3, configuration.voters());
    print = print(print, configuration.outgoing());
    print = print(print, configuration.learners());
    print = print(print, configuration.demoted());
    return configuration.leavesItself() ? ~print : print;
  }

  private static long print(long before, List<Member> members) {
    long print = before * 31 + members.size();
    for (Member member : members) {
      print = print * 31 + member.id().value();
      print = print * 31 + member.address().hashCode();
      print = print * 31 + member.name().hashCode();
    }
    return print;
  }
}
