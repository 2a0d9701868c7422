package dev.swarmsim.scheduler.store;

/**
 * Atomic read-write access to the store. A transaction sees its own writes, and they become a
 * single Raft entry. The store sets versions and timestamps.
 */
public interface Transaction extends StoreView {
  /** Returns the time of this transaction on the leader's monotonic clock, for deadlines. */
  long nowNanos();

  /** Returns the time of this transaction on the leader's wall clock, for stored timestamps. */
  default long wallNanos() {
    return nowNanos();
  }

  /**
   * Returns whether the transaction has reached the batch limits of {@link StoreLimits}. This is
   * advisory: further writes succeed, but belong in the next transaction.
   */
  boolean isFull();

  /**
   * Adds an object.
   *
   * @throws StoreException if the id or the name is taken
   */
  <T> void create(ObjectKind<T> kind, T object);

  /**
   * Replaces an object. The argument must carry the stored version.
   *
   * @throws StoreException if the version differs ("update out of sequence") or the object does not
   *     exist
   */
  <T> void update(ObjectKind<T> kind, T object);

  /**
   * Deletes an object.
   *
   * @throws StoreException if it does not exist
   */
  <T> void delete(ObjectKind<T> kind, String id);
}
