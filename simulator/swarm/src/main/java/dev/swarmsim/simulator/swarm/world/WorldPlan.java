package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.orchestrator.OrchestratorLoops;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.machine.InfrastructurePlan;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.net.DatagramModel;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.scenario.ClockModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a world.
 *
 * @param seed the seed of all random streams
 * @param nodes the machines
 * @param settings the swarm's timeouts and other settings
 * @param delay the network latency
 * @param wire the transport implementation
 * @param sync how long a disk takes to make writes durable
 * @param workload the behaviour of containers
 * @param clocks the drift of the machines' clocks
 * @param datagrams loss, duplication and reordering of Raft messages; empty to send them over
 *     streams. Other messages always use streams, since only Raft tolerates these faults
 * @param members creates the Raft members
 * @param loops the control loops that a leader runs besides its dispatcher
 */
public record WorldPlan(
    long seed,
    List<NodePlan> nodes,
    Settings settings,
    Distribution delay,
    NetworkModel.Wire wire,
    Distribution sync,
    Workload workload,
    ClockModel clocks,
    Optional<DatagramModel> datagrams,
    RaftMembers members,
    List<LoopFactory> loops) {
  public WorldPlan {
    nodes = List.copyOf(nodes);
    loops = List.copyOf(loops);
  }

  /** Creates a plan with exact clocks and without datagrams. */
  public WorldPlan(
      long seed,
      List<NodePlan> nodes,
      Settings settings,
      Distribution delay,
      NetworkModel.Wire wire,
      Distribution sync,
      Workload workload,
      RaftMembers members,
      List<LoopFactory> loops) {
    this(
        seed,
        nodes,
        settings,
        delay,
        wire,
        sync,
        workload,
        ClockModel.EXACT,
        Optional.empty(),
        members,
        loops);
  }

  /** Creates a plan in which leaders run all control loops. */
  public WorldPlan(
      long seed,
      List<NodePlan> nodes,
      Settings settings,
      Distribution delay,
      NetworkModel.Wire wire,
      Distribution sync,
      Workload workload,
      RaftMembers members) {
    this(seed, nodes, settings, delay, wire, sync, workload, members, OrchestratorLoops.all());
  }

  /** Creates the plan for a scenario. */
  public static WorldPlan of(
      ScenarioSpec scenario,
      long seed,
      List<NodePlan> nodes,
      NetworkModel.Wire wire,
      Workload workload,
      RaftMembers members,
      List<LoopFactory> loops) {
    return new WorldPlan(
        seed + SwarmFile.of(scenario).map(ImportedStore::seedOffset).orElse(0L),
        nodes,
        scenario.settings(),
        scenario.network().delay(),
        wire,
        scenario.disk().sync(),
        workload,
        scenario.clocks(),
        InfrastructurePlan.datagrams(scenario.network()),
        members,
        SwarmFile.of(scenario).isPresent()
            ? loops.stream().map(ImportedOrchestrator::wrapping).toList()
            : loops);
  }

  InfrastructurePlan infrastructure() {
    return new InfrastructurePlan(seed, nodes, delay, wire, sync, clocks, datagrams);
  }

  /** Installs Docker on one of the machines. */
  Machine machine(SimMachine host, EventQueue queue, RandomStreams streams) {
    var containers =
        new ContainerRuntime(new MachinePlatform(queue, workload, streams, host.plan()));
    var networks = new LocalNetworks(streams.stream("networks", host.name()));
    containers.platform().checkNetworksWith(networks::checkInstanceOf);
    return new Machine(host, containers, networks);
  }
}
