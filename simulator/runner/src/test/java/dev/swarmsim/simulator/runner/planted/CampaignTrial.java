package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.function.LongFunction;

/** Runs a campaign with one seed and names the check that it breaks; empty if it breaks none. */
public final class CampaignTrial implements LongFunction<String> {
  private final ScenarioSpec scenario;
  private final RunOptions options;

  /** The default campaign, with whatever this class was loaded with. */
  public CampaignTrial() {
    this(DefaultCampaign.scenario(), RunOptions.DEFAULT);
  }

  CampaignTrial(ScenarioSpec scenario, RunOptions options) {
    this.scenario = scenario;
    this.options = options;
  }

  ScenarioSpec scenario() {
    return scenario;
  }

  RunOptions options() {
    return options;
  }

  @Override
  public String apply(long seed) {
    try {
      return ScenarioRunner.run(scenario, options.withSeed(seed))
          .failure()
          .map(failure -> failure.check().replaceFirst("^always ", ""))
          .orElse("");
    } catch (IllegalStateException failed) {
      // A member that detects an impossible state throws, so the simulation itself fails.
      return "a member refuses to go on";
    }
  }
}
