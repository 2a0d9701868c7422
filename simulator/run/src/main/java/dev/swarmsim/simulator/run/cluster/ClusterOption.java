package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.scenario.Capability;
import java.util.function.Supplier;

/** A setting of a run that only some orchestrators read. The others refuse it. */
public interface ClusterOption {
  /** Gives no address to a service of the type LoadBalancer. */
  ClusterOption NO_CLOUD =
      new ClusterOption() {
        @Override
        public Capability needs() {
          return Capability.LOAD_BALANCERS;
        }

        @Override
        public String subject() {
          return "--no-cloud";
        }
      };

  /** A check that runs whichever checks the scenario names. */
  record AddedCheck(Supplier<? extends ClusterCheck> factory) implements ClusterOption {
    @Override
    public Capability needs() {
      return Capability.CUSTOM_CHECKS;
    }

    @Override
    public String subject() {
      return "checkedBy";
    }
  }

  /** Returns what an orchestrator has if it reads this option. */
  Capability needs();

  /** Returns its name in a refusal. */
  String subject();
}
