package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.function.Consumer;

/**
 * Runs transactions serially, as SwarmKit's store lock does: the next begins only when the one
 * before it is committed, so each sees the effects of all before it.
 */
public interface Transactor {
  /** Returns the committed state of the store. */
  StoreView view();

  /** Returns how far the leader's wall clock is ahead of its monotonic clock. */
  default long wallOffsetNanos() {
    return 0;
  }

  /** Returns the order to use where SwarmKit's is random. It can change during a term. */
  default TieBreak tieBreak() {
    return TieBreak.BY_ID;
  }

  /**
   * Queues a transaction. The body sees the store as it is when it runs; an exception aborts the
   * whole transaction.
   *
   * @param name a human-readable description, such as "replicated: reconcile web"
   */
  void submit(String name, Consumer<Transaction> body);

  /**
   * Queues a transaction with a completion callback.
   *
   * @param done called with {@link Outcome} when it is committed, had nothing to write, or failed
   */
  void submit(String name, Consumer<Transaction> body, Consumer<Outcome> done);

  /** Outcome of a transaction. */
  sealed interface Outcome {
    /** The transaction was committed, or had nothing to write. */
    record Committed() implements Outcome {}

    /** The body threw or the entry was rejected; nothing was written. */
    record Failed(RuntimeException cause) implements Outcome {}

    /** Leadership was lost; whether the transaction will be committed is unknown. */
    record LostLeadership() implements Outcome {}
  }
}
