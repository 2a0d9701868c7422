package dev.swarmsim.scheduler.store;

/**
 * Size limits of a transaction. The store does not enforce them: writers split large batches, and
 * the leader rejects an oversized entry before proposing it (SwarmKit, {@code
 * manager/state/store/memory.go}).
 */
public final class StoreLimits {
  /** The largest entry that is proposed to Raft: 1.5 MiB of serialized changes. */
  public static final int MAX_ENTRY_BYTES = 3 * 512 * 1024;

  /** Maximum number of changes that a batch puts into one transaction. */
  public static final int MAX_BATCH_CHANGES = 200;

  /** Size at which a batch starts a new transaction: three quarters of the largest entry. */
  public static final int MAX_BATCH_BYTES = MAX_ENTRY_BYTES / 4 * 3;

  /** Error message for a change that is too large for an entry. */
  public static final String TOO_LARGE_TEXT = "raft: raft message is too large and can't be sent";

  private StoreLimits() {}
}
