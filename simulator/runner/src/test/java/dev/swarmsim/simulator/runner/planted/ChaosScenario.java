package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.concurrent.TimeUnit;

/** Converts a {@link ChaosPlan} to a scenario. */
public final class ChaosScenario {
  private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(60);

  private ChaosScenario() {}

  /** Returns the plan of a seed for that many managers, followed by time to recover. */
  public static ScenarioSpec draw(long seed, int managers, QuorumRule rule) {
    ChaosPlan plan = ChaosPlan.draw(seed, managers, rule);
    return ScenarioSpec.on(plan.cluster(), "chaos-" + seed)
        .seed(seed)
        .settings(plan.settings())
        .network(new NetworkModel(plan.delay(), plan.wire()))
        .disk(DiskModel.standard())
        .steps(plan.steps())
        .endsNanos(plan.faultsEndNanos() + RECOVERY_NANOS)
        .build();
  }
}
