package dev.swarmsim.raft.large;

import dev.swarmsim.raft.client.RaftClient;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** Submits numbered records at a fixed rate, whatever the results, and measures their latency. */
final class SteadyLoad {
  private final RaftClient client;
  private final BitSet acknowledged = new BitSet();
  private final AtomicLong unfinished = new AtomicLong();
  private final org.HdrHistogram.Recorder micros = new org.HdrHistogram.Recorder(3);
  private final Thread thread;
  private volatile boolean stopped;

  SteadyLoad(RaftClient client, int perSecond) {
    this.client = client;
    this.thread =
        Thread.ofPlatform().daemon().start(() -> run(TimeUnit.SECONDS.toNanos(1) / perSecond));
  }

  /** Returns the latencies since the last call, in microseconds. */
  Histogram takeLatencies() {
    return micros.getIntervalHistogram();
  }

  /** Waits for all results, and returns the numbers of the acknowledged records. */
  BitSet stop() throws InterruptedException {
    stopped = true;
    thread.join();
    while (unfinished.get() > 0) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
    return acknowledged;
  }

  private void run(long everyNanos) {
    long dueNanos = System.nanoTime();
    for (int number = 1; !stopped; number++) {
      dueNanos += everyNanos;
      LockSupport.parkNanos(dueNanos - System.nanoTime());
      submit(number, Math.min(dueNanos, System.nanoTime()));
    }
  }

  /** Latency counts from when the record was due, so a stall counts for all that it delays. */
  private void submit(int number, long dueNanos) {
    unfinished.incrementAndGet();
    var _ =
        client
            .submit(FileLedger.record(number))
            .whenComplete((_, failure) -> {
              micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - dueNanos));
              acknowledged.set(number, failure == null);
              unfinished.decrementAndGet();
            });
  }
}
