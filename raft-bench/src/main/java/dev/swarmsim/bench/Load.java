package dev.swarmsim.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Keeps a number of commands in flight at a group's leader, from the calling thread. */
final class ClosedLoop {
  private static final int PATIENCE_SECONDS = 20;
  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  /**
   * A measurement.
   *
   * @param cpuMicros CPU time of the whole JVM for each command
   * @param appliedShare share of the commands that the slowest member has applied. If it is fed
   *     with snapshots instead, which are tiny here, the group does less work
   * @param otherCores cores that other processes and the kernel's own threads used meanwhile
   */
  record Result(
      double perSecond,
      double p50Micros,
      double p99Micros,
      double cpuMicros,
      double appliedShare,
      double otherCores) {}

  private final MeasuredGroup group;
  private final TrialSetup setup;
  private final byte[] template;
  private final CommandDigest expected = new CommandDigest();
  private long proposed;
  private volatile Throwable failure;

  ClosedLoop(MeasuredGroup group, TrialSetup setup) {
    this.group = group;
    this.setup = setup;
    // Random bytes, so that no store gains from compression.
    this.template = new byte[setup.commandBytes()];
    new Random(1).nextBytes(template);
  }

  /** Proposes commands for a time, and waits for all of them. Fails if any command does. */
  Result run(int inFlight, long millis) throws Exception {
    var latencies = new Recorder(TimeUnit.MINUTES.toNanos(1), 2);
    var permits = new Semaphore(inFlight);
    long[] applied = setup.states().stream().mapToLong(CommandDigest::applied).toArray();
    var unusedLoad = otherCores();
    long cpuNanos = SYSTEM.getProcessCpuTime();
    long startNanos = System.nanoTime();
    long endNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    for (long nowNanos = startNanos; nowNanos < endNanos; ) {
      acquire(permits, 1);
      byte[] command = template.clone();
      ByteBuffer.wrap(command).putLong(++proposed);
      expected.apply(proposed, command.length);
      long sentNanos = System.nanoTime();
      var unused =
          group
              .propose(command)
              .whenComplete(
                  (result, error) -> {
                    if (error != null) {
                      failure = error;
                    }
                    latencies.recordValue(System.nanoTime() - sentNanos);
                    permits.release();
                  });
      nowNanos = sentNanos;
    }
    acquire(permits, inFlight);
    long nanos = System.nanoTime() - startNanos;
    Histogram all = latencies.getIntervalHistogram();
    long slowest =
        IntStream.range(0, applied.length)
            .mapToLong(i -> setup.states().get(i).applied() - applied[i])
            .min()
            .orElseThrow();
    return new Result(
        all.getTotalCount() * 1e9 / nanos,
        all.getValueAtPercentile(50) / 1e3,
        all.getValueAtPercentile(99) / 1e3,
        (SYSTEM.getProcessCpuTime() - cpuNanos) / 1e3 / all.getTotalCount(),
        Math.min(1, (double) slowest / all.getTotalCount()),
        otherCores());
  }

  /** Waits until every member has applied each command once, in the order of the proposals. */
  void verify() throws InterruptedException, TimeoutException {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (setup.states().stream().anyMatch(state -> state.snapshot() != expected.snapshot())) {
      if (System.nanoTime() > endNanos) {
        throw new TimeoutException("a member has not applied exactly the proposed commands");
      }
      TimeUnit.MILLISECONDS.sleep(10);
    }
  }

  private void acquire(Semaphore permits, int count) throws InterruptedException, TimeoutException {
    if (!permits.tryAcquire(count, PATIENCE_SECONDS, TimeUnit.SECONDS)) {
      throw new TimeoutException("a command has no result after " + PATIENCE_SECONDS + " s");
    }
    if (failure != null) {
      throw new IllegalStateException("a command failed: " + failure, failure);
    }
  }

  /** Returns the average since the last call. */
  private static double otherCores() {
    double share = SYSTEM.getCpuLoad() - SYSTEM.getProcessCpuLoad();
    return Math.max(0, share) * SYSTEM.getAvailableProcessors();
  }
}
