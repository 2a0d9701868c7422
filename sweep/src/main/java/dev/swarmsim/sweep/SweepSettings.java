package dev.swarmsim.sweep;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.campaign.StopRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The options of a sweep.
 *
 * @param patienceNanos the real time for which a program must change nothing to be at rest
 * @param timeoutNanos the real time in which it must connect, end or come to rest
 * @param script whether it is known to end by itself
 * @param ignored patterns of what is not compared; see {@link IgnorePatterns}
 * @param account the service account as which it runs; empty for the administrator
 * @param trials pattern of the names of the trials to run
 * @param directory receives the journal and the output of each failed trial
 */
public record SweepSettings(
    long patienceNanos,
    long timeoutNanos,
    boolean script,
    List<String> ignored,
    Optional<String> account,
    String trials,
    int jobs,
    Shard shard,
    StopRules stop,
    Path directory,
    Build build) {
  public static final long DEFAULT_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
  public static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Returns four jobs for each processor, because a trial mostly waits; at most 24. */
  public static int defaultJobs() {
    return Math.min(24, 4 * Runtime.getRuntime().availableProcessors());
  }
}
