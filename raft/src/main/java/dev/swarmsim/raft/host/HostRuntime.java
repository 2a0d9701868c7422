package dev.swarmsim.raft.host;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The threads and randomness of a {@link RaftServer}. With its wiring and its disk, this is all
 * that a simulation replaces.
 */
public interface HostRuntime {
  /** The jobs that a member keeps off its event loop; each thread has jobs of one kind. */
  enum Task {
    LOG,
    SNAPSHOT,
    TRANSFER
  }

  /** Runs jobs one at a time, in order. */
  interface DiskThread {
    /**
     * Queues a job, which throws nothing. It writes, and returns the stage that syncs. A simulation
     * lets time pass between the two, so that a crash can lose the writes.
     */
    void execute(Supplier<Runnable> job);

    /** Waits for the queued jobs and ends the thread. */
    void close();
  }

  /** Creates the thread for a kind of job. */
  DiskThread thread(Task task);

  /** Returns a sink for byte counts that blocks its thread so that they stay below the rate. */
  IntConsumer throttle(long bytesPerSecond);

  /** Runs a task that blocks, and so must not run on the event loop. */
  void executeBlocking(Runnable task);

  /** Returns the source of election timeouts, and of a new directory's id. */
  RandomGenerator random();

  /** Called with the recovered state, before the first step. */
  default void recovered(DurableState found) {}

  /**
   * Like {@link #recovered(DurableState)}, for a state that lacks the entries that stay on disk.
   *
   * @param whole reads those too, for a simulation that checks the log
   */
  default void recoveredPartly(DurableState found, Supplier<DurableState> whole) {}

  /** Called after each step, before its effects are performed. */
  default void stepped(RaftNode raft, Input input, List<Effect> effects) {}
}
