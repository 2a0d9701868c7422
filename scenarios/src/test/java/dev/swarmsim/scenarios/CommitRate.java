package dev.swarmsim.scenarios;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.host.LocalGroup;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.StateMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the commits of three Raft members. {@code scripts/bench-compare} runs this file with the
 * jar of any checkout.
 */
final class CommitRate {
  private static final ByteString COMMAND = ByteString.copyFrom(new byte[100]);

  private CommitRate() {}

  /**
   * Arguments: the load; the seconds to run, of which the best counts; an empty directory for
   * synced logs, or none. A load of {@code 256} keeps so many commands in flight and prints
   * commands per second. A load of {@code 20000/s} sends so many at random times and prints their
   * median latency in microseconds.
   */
  public static void main(String[] args) throws InterruptedException, TimeoutException {
    Optional<Path> directory = args.length > 2 ? Optional.of(Path.of(args[2])) : Optional.empty();
    boolean steady = args[0].endsWith("/s");
    int load = Integer.parseInt(args[0].replace("/s", ""));
    try (var group = LocalGroup.start(3, directory, Stateless::new)) {
      RaftServer leader = group.awaitLeader(20, TimeUnit.SECONDS);
      var seconds = new LongSummaryStatistics();
      for (int i = 0; i < Integer.parseInt(args[1]); i++) {
        seconds.accept(steady ? medianMicros(leader, load, i) : commitsInASecond(leader, load));
      }
      System.out.printf(Locale.ROOT, "%,d%n", steady ? seconds.getMin() : seconds.getMax());
    }
  }

  private static long medianMicros(RaftServer leader, int perSecond, long seed) {
    var random = new SplittableRandom(seed);
    var latencies = new ArrayList<CompletableFuture<Long>>();
    long dueNanos = System.nanoTime();
    for (int i = 0; i < perSecond; i++) {
      dueNanos += (long) (random.nextExponential() * 1e9 / perSecond);
      LockSupport.parkNanos(dueNanos - System.nanoTime());
      long sentNanos = System.nanoTime();
      latencies.add(leader.propose(COMMAND).thenApply(_ -> System.nanoTime() - sentNanos));
    }
    return latencies.stream().map(CompletableFuture::join).sorted().toList().get(perSecond / 2)
        / 1000;
  }

  private static long commitsInASecond(RaftServer leader, int inFlight)
      throws InterruptedException {
    var permits = new Semaphore(inFlight);
    var committed = new LongAdder();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    while (System.nanoTime() < end) {
      permits.acquire();
      var _ =
          leader
              .propose(COMMAND)
              .whenComplete((_, failure) -> {
                committed.add(failure == null ? 1 : 0);
                permits.release();
              });
    }
    long inTime = committed.sum();
    permits.acquire(inFlight);
    return inTime;
  }

  private static final class Stateless implements StateMachine {
    @Override
    public ByteString apply(long index, ByteString command) {
      return ByteString.EMPTY;
    }

    @Override
    public ByteString snapshot() {
      return ByteString.EMPTY;
    }

    @Override
    public void restore(ByteString snapshot) {
      // There is no state.
    }
  }
}
