package dev.swarmsim.scheduler.allocator;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.Optional;

/** One transaction of the allocator. */
final class AllocationBatch {
  private final Transaction transaction;
  private boolean released;

  AllocationBatch(Transaction transaction) {
    this.transaction = transaction;
  }

  boolean isFull() {
    return transaction.isFull();
  }

  StoreView view() {
    return transaction;
  }

  long wallNanos() {
    return transaction.wallNanos();
  }

  <T> Optional<T> get(ObjectKind<T> kind, String id) {
    return transaction.get(kind, id);
  }

  <T> void update(ObjectKind<T> kind, T object) {
    transaction.update(kind, object);
  }

  /** Records that a resource was released, which may unblock other allocations. */
  void released() {
    released = true;
  }

  boolean hasReleased() {
    return released;
  }
}
