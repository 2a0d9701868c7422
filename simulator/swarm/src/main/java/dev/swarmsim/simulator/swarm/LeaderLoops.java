package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.simulator.run.cluster.ClusterOption;
import dev.swarmsim.simulator.scenario.Capability;
import java.util.List;

/** The leader's control loops besides the dispatcher, in place of the usual ones. */
public record LeaderLoops(List<LoopFactory> factories) implements ClusterOption {
  @Override
  public Capability needs() {
    return Capability.CUSTOM_CHECKS;
  }

  @Override
  public String subject() {
    return "an option of this run";
  }
}
