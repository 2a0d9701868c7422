package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.scheduler.leader.LeaderEffect.Propose;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreException;
import dev.swarmsim.scheduler.store.StoreLimits;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** FIFO queue of transactions, with one in flight at a time. */
final class TransactionQueue implements Transactor {
  private final Store store;
  private final LongSupplier commitIndex;
  private final LongSupplier wallOffset;
  private Supplier<TieBreak> tieBreak = () -> TieBreak.BY_ID;
  private final Queue<Pending> waiting = new ArrayDeque<>();
  private Optional<Pending> inFlight = Optional.empty();
  private long lastProposal;
  private boolean closed;

  private record Pending(String name, Consumer<Transaction> body, Consumer<Outcome> done) {}

  TransactionQueue(Store store, LongSupplier commitIndex, LongSupplier wallOffset) {
    this.store = store;
    this.commitIndex = commitIndex;
    this.wallOffset = wallOffset;
  }

  void breakTiesBy(Supplier<TieBreak> current) {
    tieBreak = current;
  }

  @Override
  public TieBreak tieBreak() {
    return tieBreak.get();
  }

  @Override
  public long wallOffsetNanos() {
    return wallOffset.getAsLong();
  }

  @Override
  public StoreView view() {
    return store;
  }

  @Override
  public void submit(String name, Consumer<Transaction> body) {
    submit(name, body, TransactionQueue::ignoreRejection);
  }

  @Override
  public void submit(String name, Consumer<Transaction> body, Consumer<Outcome> done) {
    if (closed) {
      done.accept(new Outcome.LostLeadership());
    } else {
      waiting.add(new Pending(name, body, done));
    }
  }

  /** Runs queued transactions until one produces changes, and returns its proposal. */
  Optional<Propose> pump(long nowNanos) {
    while (inFlight.isEmpty() && !waiting.isEmpty()) {
      Pending next = waiting.remove();
      StoreActions actions;
      try {
        actions =
            store.transact(
                nowNanos, nowNanos + wallOffsetNanos(), commitIndex.getAsLong(), next.body());
        requireSmallEnough(actions);
      } catch (RuntimeException cause) {
        next.done().accept(new Outcome.Failed(cause));
        continue;
      }
      if (actions.getActionsCount() == 0) {
        next.done().accept(new Outcome.Committed());
      } else {
        inFlight = Optional.of(next);
        lastProposal++;
        return Optional.of(new Propose(lastProposal, actions, next.name()));
      }
    }
    return Optional.empty();
  }

  /** Completes the proposal in flight after it was applied. Other ids are ignored. */
  void committed(long proposal) {
    complete(proposal, new Outcome.Committed());
  }

  /** Fails the proposal in flight, which will never be committed. Other ids are ignored. */
  void failed(long proposal, RuntimeException cause) {
    complete(proposal, new Outcome.Failed(cause));
  }

  /** Fails all transactions after leadership is lost, starting with the one in flight. */
  void close() {
    closed = true;
    List<Pending> lost = new ArrayList<>();
    inFlight.ifPresent(lost::add);
    lost.addAll(waiting);
    inFlight = Optional.empty();
    waiting.clear();
    for (Pending pending : lost) {
      pending.done().accept(new Outcome.LostLeadership());
    }
  }

  private void complete(long proposal, Outcome outcome) {
    if (inFlight.isEmpty() || proposal != lastProposal) {
      return;
    }
    Pending settled = inFlight.get();
    inFlight = Optional.empty();
    settled.done().accept(outcome);
  }

  private static void requireSmallEnough(StoreActions actions) {
    if (actions.getSerializedSize() > StoreLimits.MAX_ENTRY_BYTES) {
      throw new EntryRejectedException(StoreLimits.TOO_LARGE_TEXT);
    }
  }

  /** Default callback: ignores rejections, which loops tolerate, and rethrows bugs. */
  private static void ignoreRejection(Outcome outcome) {
    if (outcome instanceof Outcome.Failed(RuntimeException cause)
        && !(cause instanceof StoreException)
        && !(cause instanceof EntryRejectedException)) {
      throw cause;
    }
  }
}
