package dev.swarmsim.scenarios;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.host.LocalGroup;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.StateMachine;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;

/**
 * Prints the commands per second that three Raft members commit with 256 in flight. {@code
 * scripts/bench-compare} runs this file with the jar of any checkout.
 */
final class CommitRate {
  private static final int IN_FLIGHT = 256;
  private static final ByteString COMMAND = ByteString.copyFrom(new byte[100]);

  private CommitRate() {}

  /**
   * Arguments: the seconds to run, of which the best counts; an empty directory for synced logs, or
   * none.
   */
  public static void main(String[] args) throws InterruptedException, TimeoutException {
    Optional<Path> directory = args.length > 1 ? Optional.of(Path.of(args[1])) : Optional.empty();
    try (var group = LocalGroup.start(3, directory, Stateless::new)) {
      RaftServer leader = group.awaitLeader(20, TimeUnit.SECONDS);
      long best = 0;
      for (int i = 0; i < Integer.parseInt(args[0]); i++) {
        best = Math.max(best, commitsInASecond(leader));
      }
      System.out.printf(Locale.ROOT, "%,d%n", best);
    }
  }

  private static long commitsInASecond(RaftServer leader) throws InterruptedException {
    var permits = new Semaphore(IN_FLIGHT);
    var committed = new LongAdder();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    while (System.nanoTime() < end) {
      permits.acquire();
      var unused =
          leader
              .propose(COMMAND)
              .whenComplete(
                  (result, failure) -> {
                    committed.add(failure == null ? 1 : 0);
                    permits.release();
                  });
    }
    long inTime = committed.sum();
    permits.acquire(IN_FLIGHT);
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
