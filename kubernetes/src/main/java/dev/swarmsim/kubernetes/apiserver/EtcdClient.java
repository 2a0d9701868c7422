package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import java.util.List;

/**
 * An API server's connection to the etcd member on its machine. Each callback runs once, after all
 * changes up to its revision have reached the server.
 */
public interface EtcdClient {
  /** The limit of etcd for a transaction: 1.5 MiB. */
  int MAX_REQUEST_BYTES = 3 << 19;

  /** How a request to etcd ended. */
  enum Ending {
    DONE,
    /** A key of the transaction had changed, and nothing was written. */
    CONFLICT,
    /** There was no quorum in time. A transaction may still be applied. */
    TIMED_OUT,
    /** The transaction is larger than 1.5 MiB. */
    TOO_LARGE,
    /** The database has reached its quota. The transaction that reaches it may be applied. */
    NO_SPACE
  }

  /** Receives the end of a request, and the store's revision at that time. */
  interface Callback {
    void ended(Ending ending, long revision);
  }

  /**
   * Commits a transaction, at most once.
   *
   * @param patient whether to repeat the proposal until it has a result, instead of timing out
   */
  void commit(List<StoreTransaction.Put> puts, long compactTo, boolean patient, Callback callback);

  /** Waits until the member has all that was committed before the call. */
  void catchUp(Callback callback);
}
