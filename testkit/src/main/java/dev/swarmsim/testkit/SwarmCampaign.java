package dev.swarmsim.testkit;

import dev.swarmsim.server.saved.SecretFreeScenario;
import dev.swarmsim.simulator.campaign.Campaign;
import dev.swarmsim.simulator.campaign.CampaignRun;
import dev.swarmsim.simulator.campaign.CampaignTotals;
import dev.swarmsim.simulator.campaign.RunRecord;
import dev.swarmsim.simulator.campaign.SeededScenario;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.campaign.StopRules;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.check.CustomChecks;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.steps.FailureText;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.shrink.ResolvedScenarios;
import dev.swarmsim.simulator.runner.shrink.ShrinkDeadline;
import dev.swarmsim.simulator.runner.shrink.ShrinkResult;
import dev.swarmsim.simulator.runner.shrink.Shrinker;
import dev.swarmsim.simulator.runner.shrink.WorldTrial;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeedRange;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** {@code fuzz} and {@code shrink} for tests: runs a scenario with many seeds on all processors. */
public final class SwarmCampaign {
  private static final Duration SHRINK_LIMIT = Duration.ofMinutes(5);

  private final ScenarioSpec scenario;
  private final SeedRange seeds;
  private final RunOptions options;
  private final int jobs = Runtime.getRuntime().availableProcessors();

  private SwarmCampaign(ScenarioSpec scenario, SeedRange seeds, RunOptions options) {
    // Each seed would otherwise report this as an error of swarmsim.
    options
        .clusterOptions()
        .forEach(option -> scenario.orchestrator().require(option.needs(), option.subject()));
    this.scenario = scenario;
    this.seeds = seeds;
    this.options = options;
  }

  /** Returns a campaign over the seeds 0 to 99. */
  public static SwarmCampaign of(ScenarioSpec scenario) {
    return of(scenario, RunOptions.DEFAULT);
  }

  /** Returns such a campaign with options. All threads share their observers. */
  public static SwarmCampaign of(ScenarioSpec scenario, RunOptions options) {
    return new SwarmCampaign(scenario, new SeedRange(0, 99), options);
  }

  /** Returns a copy with another inclusive range of seeds. */
  public SwarmCampaign seeds(long first, long last) {
    return new SwarmCampaign(scenario, new SeedRange(first, last), options);
  }

  /**
   * Returns a copy with an additional check; the factory must return a new instance on each call.
   */
  public SwarmCampaign checkedBy(Supplier<? extends CustomCheck> check) {
    var _ = CustomChecks.kind(check); // An invalid name would otherwise fail each seed.
    return new SwarmCampaign(scenario, seeds, options.checkedBy(check));
  }

  /** Runs all seeds, and returns the verdicts and the failures by kind. */
  public CampaignTotals run() {
    var totals = new CampaignTotals();
    runUntil(Long.MAX_VALUE, totals::add);
    return totals;
  }

  /**
   * Runs until a seed fails.
   *
   * @throws AssertionError with the lowest failing seed and its shrunk scenario, or if no run has
   *     tested an expectation or succeeded with a listed command
   */
  public void assertHolds() {
    var failed = new TreeMap<Long, RunRecord>();
    var totals = new CampaignTotals();
    runUntil(
        1,
        run -> {
          totals.add(run);
          if (run.result().verdict() != RunRecord.Verdict.HELD) {
            failed.put(run.result().seed(), run.result());
          }
        });
    if (!failed.isEmpty()) {
      throw new AssertionError(report(failed.firstEntry().getValue()));
    } else if (!totals.untested().isEmpty()) {
      throw new AssertionError(RunResult.NOT_CHECKED + String.join("\n", totals.untested()));
    }
  }

  /** Shrinks the failure of a seed, for five minutes at most; empty if the seed does not fail. */
  public Optional<ShrinkResult> shrink(long seed) {
    var deadline = ShrinkDeadline.after(System::nanoTime, SHRINK_LIMIT.toNanos(), () -> false);
    try (ExecutorService threads = Executors.newFixedThreadPool(jobs)) {
      return new Shrinker(
              new WorldTrial(ScenarioRunner::run, options),
              from -> ResolvedScenarios.of(from, ScenarioRunner::run, options),
              (from, workers) -> FailureExplainer.keptSteps(from, options, workers),
              ScenarioRunner.reader(),
              new OrderedExecutor(threads, jobs, deadline),
              _ -> {})
          .shrink(scenario.but().seed(seed).build());
    }
  }

  private String report(RunRecord run) {
    Optional<ShrinkResult> shrunk =
        run.verdict() == RunRecord.Verdict.BROKEN ? shrink(run.seed()) : Optional.empty();
    Failure failure = run.failure().orElseThrow();
    return "%s does not hold with seed %s: %s"
            .formatted(
                run.scenario(),
                run.seed(),
                FailureText.once(failure.check() + ": " + failure.text()))
        + shrunk
            .flatMap(result -> SecretFreeScenario.of(result.scenario(), options))
            .map(hidden -> "\nshrunk to:\n" + ScenarioWriter.write(hidden))
            .orElse("");
  }

  private void runUntil(long failures, Consumer<CampaignRun> results) {
    // Stopping the pool after an interrupt, such as a test's timeout, interrupts its threads.
    var rules =
        new StopRules(Long.MAX_VALUE, failures, () -> Thread.currentThread().isInterrupted());
    var campaign =
        new Campaign(
            List.of(new SeededScenario(scenario, seeds)),
            Shard.WHOLE,
            rules,
            options,
            System::nanoTime);
    ExecutorService threads = Executors.newFixedThreadPool(jobs);
    try {
      campaign.run(threads, jobs, results);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the campaign was interrupted", interrupted);
    } finally {
      threads.shutdownNow();
    }
  }
}
