package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.machine.InfrastructurePlan;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;

/**
 * What a plug-in creates a cluster from.
 *
 * @param scenario supplies the settings, and the models of network, disks, clocks and containers
 * @param machines those of the scenario, unless the caller has others
 * @param checks the names of the checks that report; empty for all
 * @param explains whether {@link SimCluster#reasons} will be asked, so that it pays to record them
 * @param beginsNanos the virtual time that people see as 0:00
 * @param events receives what only the cluster knows, such as the steps of its Raft members
 */
public record ClusterSetup(
    ScenarioSpec scenario,
    List<NodePlan> machines,
    RunOptions options,
    List<String> checks,
    boolean explains,
    long beginsNanos,
    ClusterEvents events) {
  /** Returns the seed of all random streams. */
  public long seed() {
    return options.seed().orElse(scenario.seed());
  }

  /** Returns the machines with the scenario's network, disks and clocks. */
  public InfrastructurePlan infrastructure(NetworkModel.Wire wire) {
    return new InfrastructurePlan(
        seed(),
        machines,
        scenario.network().delay(),
        wire,
        scenario.disk().sync(),
        scenario.clocks(),
        InfrastructurePlan.datagrams(scenario.network()));
  }

  /** Returns the transport that the settings or else the scenario ask for. */
  public NetworkModel.Wire wire() {
    return options.wire().orElse(scenario.network().wire());
  }
}
