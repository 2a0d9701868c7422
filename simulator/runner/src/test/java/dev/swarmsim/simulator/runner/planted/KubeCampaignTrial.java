package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.function.LongFunction;

/** Runs a seed of the campaign for Kubernetes, and returns the check that fails, if any. */
public class KubeCampaignTrial implements LongFunction<String> {

  private final ScenarioSpec scenario;

  public KubeCampaignTrial() throws ScenarioException {
    this(DefaultCampaign.kubernetesText());
  }

  KubeCampaignTrial(String text) throws ScenarioException {
    scenario = ScenarioRunner.reader().read(DefaultCampaign.KUBERNETES, text);
  }

  /** The same for the campaign of etcd. */
  public static final class OfEtcd extends KubeCampaignTrial {
    public OfEtcd() throws ScenarioException {
      super(DefaultCampaign.named(DefaultCampaign.ETCD).orElseThrow());
    }
  }

  @Override
  public String apply(long seed) {
    return ScenarioRunner.run(scenario, RunOptions.DEFAULT.withSeed(seed))
        .failure()
        .map(Failure::check)
        .orElse("");
  }
}
