package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.simulator.campaign.Campaign;
import dev.swarmsim.simulator.campaign.CampaignStopReason;
import dev.swarmsim.simulator.campaign.CampaignTotals;
import dev.swarmsim.simulator.campaign.RunRecord;
import dev.swarmsim.simulator.campaign.ShardStatus;
import dev.swarmsim.simulator.campaign.SharedFailures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Writes a campaign's status and exchanges failures with other shards, about once a second. */
final class ShardPublisher {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Campaign campaign;
  private final Path directory;
  private final Optional<SharedFailures> shared;
  private final LongSupplier nanoClock;
  private long publishedNanos;
  private long runs;
  private long failures;

  /**
   * @param directory this shard's output directory
   * @param shared the directory of all shards, if they share one
   */
  ShardPublisher(Campaign campaign, Path directory, Optional<Path> shared, LongSupplier nanoClock)
      throws IOException {
    this.campaign = campaign;
    this.directory = directory;
    this.shared =
        shared.isPresent() ? Optional.of(new SharedFailures(shared.get())) : Optional.empty();
    this.nanoClock = nanoClock;
  }

  /** Publishes the start, with the runs that were saved earlier. */
  void started(CampaignTotals saved) throws IOException {
    runs = saved.runs();
    failures = saved.failures();
    publish(Optional.empty());
  }

  /** Counts a run after it was saved. */
  void saved(RunRecord run) throws IOException {
    runs++;
    if (run.verdict() != RunRecord.Verdict.HELD) {
      failures++;
      if (shared.isPresent()) {
        shared.get().add(run);
      }
    }
    if (nanoClock.getAsLong() - publishedNanos >= INTERVAL_NANOS) {
      publish(Optional.empty());
    }
  }

  void ended(CampaignStopReason reason) throws IOException {
    publish(Optional.of(reason));
  }

  private void publish(Optional<CampaignStopReason> endedBy) throws IOException {
    new ShardStatus(campaign.plan(), runs, failures, endedBy).write(directory);
    if (shared.isPresent()) {
      campaign.failuresOfAllShards(shared.get().count());
    }
    publishedNanos = nanoClock.getAsLong();
  }
}
