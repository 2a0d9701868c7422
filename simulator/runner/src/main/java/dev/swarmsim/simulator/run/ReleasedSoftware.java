package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.ClusterSoftware;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.net.LinkSet;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.Orchestrator;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.List;
import java.util.function.BiConsumer;

/** A {@link SimCluster} as the interface that {@link Infrastructure#software} returns. */
@SuppressWarnings("deprecation")
record ReleasedSoftware(SimCluster cluster, MachineSoftware installed) implements ClusterSoftware {

  @Override
  public Bootstrap bootstrap(Scenario scenario) {
    return cluster.bootstrap();
  }

  @Override
  public Orchestrator orchestrator() {
    return Orchestrator.named(cluster.orchestrator().name()).orElse(Orchestrator.SWARM);
  }

  @Override
  public Facts facts() {
    return cluster.facts();
  }

  @Override
  public List<String> checks() {
    return cluster.checks();
  }

  @Override
  public CommandClient client(ScenarioFiles files, BiConsumer<String, String> onRead) {
    return cluster.client(files, onRead);
  }

  @Override
  public NodeSoftware node(String machine) {
    return installed.node(machine);
  }

  @Override
  public ClusterFacts targets() {
    return installed.targets();
  }

  @Override
  public ClusterFacts targetsOf(String program) {
    return installed.targetsOf(program);
  }

  @Override
  public void changed() {
    installed.changed();
  }

  @Override
  public void inject(Fault fault, Injection injection, FaultHolds holds) {
    installed.inject(fault, injection, holds);
  }

  @Override
  public boolean connectsContainers(LinkSet links) {
    return installed.connectsContainers(links);
  }
}
