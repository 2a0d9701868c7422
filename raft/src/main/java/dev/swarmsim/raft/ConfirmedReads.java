package dev.swarmsim.raft;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.random.RandomGenerator;

/** Reads that have a read index and wait for the log to be applied up to it. */
final class ConfirmedReads {
  private final Queue<Effect.ReadReady> waiting = new ArrayDeque<>();
  private final RandomGenerator random;
  private long lastNumber;

  ConfirmedReads(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Returns the next, increasing number for a read request to the leader. The first number is
   * random, so that a reply to a request from before a restart does not match a new request.
   */
  long nextNumber() {
    lastNumber = lastNumber == 0 ? 1 + random.nextLong(1L << 62) : lastNumber + 1;
    return lastNumber;
  }

  void confirmed(long request, long index) {
    waiting.add(new Effect.ReadReady(request, index));
  }

  /**
   * Rejects reads beyond the commit index when the leader is lost: their index may never commit.
   */
  void rejectAfter(long commitIndex, EffectBuffer outbox) {
    for (Iterator<Effect.ReadReady> it = waiting.iterator(); it.hasNext(); ) {
      Effect.ReadReady read = it.next();
      if (read.index() > commitIndex) {
        it.remove();
        outbox.add(new Effect.Refused(read.request(), Effect.Refusal.NOT_LEADER));
      }
    }
  }

  /** Emits the reads whose index has been applied. */
  void emitReady(long appliedIndex, EffectBuffer outbox) {
    for (Iterator<Effect.ReadReady> it = waiting.iterator(); it.hasNext(); ) {
      Effect.ReadReady read = it.next();
      if (read.index() <= appliedIndex) {
        it.remove();
        outbox.add(read);
      }
    }
  }
}
