package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.SeedRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs scenarios over their seed ranges. Each thread takes the next seed and runs it in a new
 * world. Worlds share nothing, so the number of threads affects only the order of the results.
 */
public final class Campaign {
  private final List<SeededScenario> scenarios;
  private final Shard shard;
  private final StopRules stop;
  private final SeedRunner trial;
  private final LongSupplier nanoClock;
  private final RunSet done = new RunSet();
  private final AtomicLong failures = new AtomicLong();
  private long beganNanos;

  /**
   * @param scenarios the scenarios with their seeds
   * @param shard the share of the seeds to run
   * @param options options for every run; their seed is ignored
   * @param nanoClock real time in nanoseconds
   */
  public Campaign(
      List<SeededScenario> scenarios,
      Shard shard,
      StopRules stop,
      RunOptions options,
      LongSupplier nanoClock) {
    this.scenarios = List.copyOf(scenarios);
    this.shard = shard;
    this.stop = stop;
    this.trial = new SeedRunner(options, nanoClock);
    this.nanoClock = nanoClock;
  }

  /**
   * Skips a run that an earlier campaign completed. Its failure does not count towards the stop
   * rules.
   *
   * @return false if it was already skipped
   */
  public boolean skip(RunRecord run) {
    return done.add(run.scenario(), run.seed());
  }

  /** Returns the seeds and the shard. */
  public ShardPlan plan() {
    var seeds = new TreeMap<String, SeedRange>();
    scenarios.forEach(one -> seeds.put(one.scenario().name(), one.seeds()));
    return new ShardPlan(shard, seeds);
  }

  /** Raises the number of failures that the stop rules see to the total of all shards. */
  public void failuresOfAllShards(long total) {
    failures.accumulateAndGet(total, Math::max);
  }

  /** Returns the maximum number of runs, including skipped ones. */
  public long size() {
    return scenarios.stream().mapToLong(one -> shard.count(one.seeds())).sum();
  }

  /**
   * Runs until the seeds are exhausted or a stop rule applies, then waits for the runs in progress.
   *
   * @param threads executes the runs
   * @param jobs number of concurrent runs
   * @param results receives each finished run, one at a time
   * @return why the campaign stopped
   */
  public CampaignStopReason run(ExecutorService threads, int jobs, Consumer<CampaignRun> results)
      throws InterruptedException {
    beganNanos = nanoClock.getAsLong();
    var queue = new RunQueue(scenarios, this::includes);
    var workers = new ArrayList<Future<?>>();
    for (int i = 0; i < jobs; i++) {
      workers.add(threads.submit(() -> work(queue, results)));
    }
    try {
      for (Future<?> worker : workers) {
        worker.get();
      }
    } catch (ExecutionException failed) {
      throw new IllegalStateException("cannot store a result", failed.getCause());
    }
    // If no seed is left, the campaign is complete even if a stop rule also applies.
    return queue.isEmpty() ? CampaignStopReason.SEEDS : stopped().orElse(CampaignStopReason.SEEDS);
  }

  private boolean includes(RunQueue.PendingRun next) {
    return shard.takes(next.seed()) && !done.contains(next.scenario().name(), next.seed());
  }

  private void work(RunQueue queue, Consumer<CampaignRun> results) {
    while (stopped().isEmpty()) {
      Optional<RunQueue.PendingRun> next = queue.next();
      if (next.isEmpty()) {
        return;
      }
      CampaignRun run = trial.run(next.get().scenario(), next.get().seed());
      if (run.result().verdict() != RunRecord.Verdict.HELD) {
        failures.incrementAndGet();
      }
      synchronized (this) {
        results.accept(run);
      }
    }
  }

  private Optional<CampaignStopReason> stopped() {
    return stop.reached(nanoClock.getAsLong() - beganNanos, failures.get());
  }
}
