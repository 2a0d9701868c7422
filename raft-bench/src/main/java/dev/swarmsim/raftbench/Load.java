package dev.swarmsim.raftbench;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Proposes commands to the leader in this process, from the calling thread. */
final class Load {
  private static final int PATIENCE_SECONDS = 20;

  /** At a fixed rate, a backlog beyond this waits here; that counts as latency too. */
  private static final int MAX_IN_FLIGHT = 1024;

  /** What the leader saw. */
  record Result(double commands, double seconds, double p50Micros, double p99Micros) {
    double perSecond() {
      return commands / seconds;
    }
  }

  private final MeasuredMember leader;
  private final byte[] template;
  private final CommandDigest expected = new CommandDigest();
  private long proposed;
  private volatile Throwable failure;

  Load(MeasuredMember leader, int commandBytes) {
    this.leader = leader;
    // Random bytes, so that no store gains from compression.
    this.template = new byte[commandBytes];
    new Random(1).nextBytes(template);
  }

  /** Returns the state of a member that has applied each command once, in order. */
  long expectedState() {
    return expected.snapshot();
  }

  /** Keeps a number of commands in flight for a time. Fails if any command does. */
  Result closedLoop(int inFlight, long millis) throws Exception {
    return run(inFlight, 0, millis);
  }

  /**
   * Proposes at a fixed rate. Latency counts from the time at which a command was due, so a stall
   * counts for every command that it delays.
   */
  Result fixedRate(int perSecond, long millis) throws Exception {
    return run(MAX_IN_FLIGHT, perSecond, millis);
  }

  private Result run(int inFlight, int perSecond, long millis) throws Exception {
    var latencies = new Recorder(TimeUnit.HOURS.toNanos(1), 2);
    var permits = new Semaphore(inFlight);
    long startNanos = System.nanoTime();
    long endNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    long count = 0;
    for (long lastNanos = startNanos; lastNanos < endNanos; count++) {
      acquire(permits, 1);
      byte[] command = template.clone();
      ByteBuffer.wrap(command).putLong(++proposed);
      expected.apply(proposed, command.length);
      long dueNanos =
          perSecond == 0
              ? System.nanoTime()
              : await(startNanos + TimeUnit.SECONDS.toNanos(count) / perSecond);
      var _ =
          leader
              .propose(command)
              .whenComplete((_, error) -> {
                if (error != null) {
                  failure = error;
                }
                latencies.recordValue(System.nanoTime() - dueNanos);
                permits.release();
              });
      lastNanos = dueNanos;
    }
    acquire(permits, inFlight);
    long nanos = System.nanoTime() - startNanos;
    Histogram all = latencies.getIntervalHistogram();
    return new Result(
        (double) count,
        nanos / 1e9,
        all.getValueAtPercentile(50) / 1e3,
        all.getValueAtPercentile(99) / 1e3);
  }

  /** Waits until this member leads and has committed a command. */
  void takeOver() throws Exception {
    while (true) {
      try {
        if (leader.leads()) {
          leader.propose(template.clone()).toCompletableFuture().get(1, TimeUnit.SECONDS);
          return;
        }
      } catch (ExecutionException | TimeoutException notYet) {
        // A new leader may reject its first commands.
      }
      TimeUnit.MILLISECONDS.sleep(2);
    }
  }

  private static long await(long dueNanos) {
    while (System.nanoTime() < dueNanos) {
      LockSupport.parkNanos(dueNanos - System.nanoTime());
    }
    return dueNanos;
  }

  private void acquire(Semaphore permits, int count) throws InterruptedException, TimeoutException {
    if (!permits.tryAcquire(count, PATIENCE_SECONDS, TimeUnit.SECONDS)) {
      throw new TimeoutException("a command has no result after " + PATIENCE_SECONDS + " s");
    }
    if (failure != null) {
      throw new IllegalStateException("a command failed: " + failure, failure);
    }
  }
}
