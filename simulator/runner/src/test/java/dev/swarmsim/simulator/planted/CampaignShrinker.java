package dev.swarmsim.simulator.planted;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.cause.FailureExplainer;
import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.simulator.shrink.OrderedExecutor;
import dev.swarmsim.simulator.shrink.ResolvedScenarios;
import dev.swarmsim.simulator.shrink.ScenarioSize;
import dev.swarmsim.simulator.shrink.ShrinkDeadline;
import dev.swarmsim.simulator.shrink.Shrinker;
import dev.swarmsim.simulator.shrink.ShrunkScenario;
import dev.swarmsim.simulator.shrink.WorldTrial;
import dev.swarmsim.simulator.verdict.ScenarioRun;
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
  private final RunSettings options;

  /** For the default campaign, with whatever this class was loaded with. */
  public CampaignShrinker() {
    this(DefaultCampaign.spec(), RunSettings.DEFAULT);
  }

  CampaignShrinker(ScenarioSpec scenario, RunSettings options) {
    this.scenario = scenario;
    this.options = options;
  }

  @Override
  public List<String> apply(Long seed, Long timeoutNanos) {
    ExecutorService pool = Executors.newFixedThreadPool(JOBS);
    long began = ProcessorTime.nanos();
    ShrunkScenario shrunk = shrunk(ScenarioGenerator.concrete(scenario, seed), timeoutNanos, pool);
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

  private ShrunkScenario shrunk(ScenarioSpec failing, long timeoutNanos, ExecutorService pool) {
    var limit = ShrinkDeadline.after(ProcessorTime::nanos, timeoutNanos * JOBS, () -> false);
    return new Shrinker(
            new WorldTrial(ScenarioRun::run, options),
            from -> ResolvedScenarios.of(from, ScenarioRun::run, options),
            (from, stopped) -> FailureExplainer.keptSteps(from, options, stopped),
            Orchestrators.parser(),
            new OrderedExecutor(pool, JOBS, limit),
            progress -> {})
        .shrink(failing)
        .orElseThrow();
  }
}
