package dev.swarmsim.simulator.swarm.world.node;

/**
 * The commit index in a manager's log, which decides what a forced new cluster keeps.
 *
 * <p>Our Raft library writes a new commit index only with the next entry. SwarmKit appends it
 * immediately, but to a buffer (etcd, {@code WAL.Save}), which the next entry or an orderly stop
 * flushes. So {@code --force-new-cluster} keeps the last write after an orderly stop, and drops it
 * after a crash.
 */
public final class CommitOnDisk {
  private long buffered;
  private long flushed;

  /** Returns the index that the log has once it is closed. */
  public long index() {
    return Math.max(buffered, flushed);
  }

  /** Notes that a stored entry is committed. */
  public void append(long index) {
    buffered = Math.max(buffered, index);
  }

  public void flush() {
    flushed = index();
  }

  /** Drops the index that was not yet flushed, as a crash does. */
  public void loseBuffer() {
    buffered = 0;
  }
}
