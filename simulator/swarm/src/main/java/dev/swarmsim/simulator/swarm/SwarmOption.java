package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.cluster.ClusterOption;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.WorldPlan;
import java.util.List;
import java.util.function.BiFunction;

/** The settings of a run that only a swarm reads. */
public sealed interface SwarmOption extends ClusterOption {
  /** A check that runs whichever checks the scenario names. */
  record AddedCheck(Checks.Kind kind) implements SwarmOption {}

  /** The leader's control loops besides the dispatcher, in place of the usual ones. */
  record Loops(List<LoopFactory> factories) implements SwarmOption {}

  /** Creates the world, for a caller that needs a subclass of it. */
  record WorldFactory(BiFunction<WorldPlan, Checks, SimWorld> create) implements SwarmOption {}

  @Override
  default Capability needs() {
    return Capability.CUSTOM_CHECKS;
  }

  @Override
  default String subject() {
    return "an option of this run";
  }
}
