package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.shrink.ResolvedScenarios;
import dev.swarmsim.simulator.runner.shrink.ScenarioSize;
import dev.swarmsim.simulator.runner.shrink.ShrinkDeadline;
import dev.swarmsim.simulator.runner.shrink.ShrinkResult;
import dev.swarmsim.simulator.runner.shrink.Shrinker;
import dev.swarmsim.simulator.runner.shrink.WorldTrial;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;

/**
 * Shrinks a failing run of a campaign with two threads. Takes its seed and a budget in nanoseconds
 * of two processors; returns a table row and the shrunk scenario.
 */
public final class CampaignShrinker implements BiFunction<Long, Long, List<String>> {
  private static final int JOBS = 2;
  private static final double NANOS = 1e9;

  private final ScenarioSpec scenario;
  private final RunOptions options;

  /** For the default campaign, with whatever this class was loaded with. */
  public CampaignShrinker() {
    this(DefaultCampaign.scenario(), RunOptions.DEFAULT);
  }

  CampaignShrinker(ScenarioSpec scenario, RunOptions options) {
    this.scenario = scenario;
    this.options = options;
  }

  @Override
  public List<String> apply(Long seed, Long timeoutNanos) {
    ExecutorService pool = Executors.newFixedThreadPool(JOBS);
    long began = ProcessorTime.nanos();
    ShrinkResult shrunk = shrunk(ScenarioGenerator.concrete(scenario, seed), timeoutNanos, pool);
    double seconds = (ProcessorTime.nanos() - began) / NANOS;
    pool.shutdownNow();
    String row =
        String.format(
            Locale.ROOT,
            "%s | %d | %s | %s | %.1f | %d | %s",
            shrunk.failure().check().replaceFirst("^always ", ""),
            seed,
            size(shrunk.before()),
            size(shrunk.after()),
            seconds,
            shrunk.runs(),
            shrunk.finished() ? "yes" : "no");
    return List.of(row, ScenarioWriter.write(shrunk.scenario()));
  }

  private static String size(ScenarioSize size) {
    return size.toString().replaceFirst(", [^,]*$", "");
  }

  private ShrinkResult shrunk(ScenarioSpec failing, long timeoutNanos, ExecutorService pool) {
    var limit = ShrinkDeadline.after(ProcessorTime::nanos, timeoutNanos * JOBS, () -> false);
    return new Shrinker(
            new WorldTrial(ScenarioRunner::run, options),
            from -> ResolvedScenarios.of(from, ScenarioRunner::run, options),
            (from, workers) -> FailureExplainer.keptSteps(from, options, workers),
            ScenarioRunner.reader(),
            new OrderedExecutor(pool, JOBS, limit),
            _ -> {})
        .shrink(failing)
        .orElseThrow();
  }
}
