package dev.swarmsim.simulator.machine;

import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.simulator.machine.net.DatagramMessage;
import dev.swarmsim.simulator.machine.net.DatagramModel;
import dev.swarmsim.simulator.machine.net.DatagramWires;
import dev.swarmsim.simulator.machine.net.DirectWires;
import dev.swarmsim.simulator.machine.net.ProcessWires;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.machine.net.WiresProvider;
import dev.swarmsim.simulator.scenario.ClockModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * The configuration of an {@link Infrastructure}.
 *
 * @param seed the seed of all random streams
 * @param delay the network latency
 * @param sync how long a disk takes to make writes durable
 * @param datagrams what happens to each {@link DatagramMessage}; empty to send them over streams
 */
public record InfrastructurePlan(
    long seed,
    List<NodePlan> nodes,
    Distribution delay,
    NetworkModel.Wire wire,
    Distribution sync,
    ClockModel clocks,
    Optional<DatagramModel> datagrams) {
  private static final WiresProvider NETTY_WIRES =
      ServiceLoader.load(WiresProvider.class, WiresProvider.class.getClassLoader())
          .findFirst()
          .orElse(DirectWires::new);

  public InfrastructurePlan {
    nodes = List.copyOf(nodes);
  }

  /** Returns the machines, network, disks and clocks of a scenario. */
  public static InfrastructurePlan of(ScenarioSpec scenario) {
    NetworkModel network = scenario.network();
    return new InfrastructurePlan(
        scenario.seed(),
        scenario.cluster().nodes(),
        network.delay(),
        network.wire(),
        scenario.disk().sync(),
        scenario.clocks(),
        datagrams(network));
  }

  /** Returns the model of a network's datagrams; empty if it has only streams. */
  public static Optional<DatagramModel> datagrams(NetworkModel network) {
    return network
        .datagrams()
        .map(given -> new DatagramModel(given.loss(), given.duplicate(), given.reorder()));
  }

  ProcessWires wires(SimNetwork network) {
    ProcessWires streams =
        switch (wire) {
          case NETTY -> NETTY_WIRES.create(network, LinkConfig.DEFAULT);
          case DIRECT -> new DirectWires(network, LinkConfig.DEFAULT);
        };
    return datagrams.isEmpty() ? streams : new DatagramWires(streams, datagrams.get());
  }
}
