package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import java.util.Optional;

/**
 * The files, network and system of a machine, as its shell accesses them.
 *
 * @param files the host files, which its containers can mount
 * @param network the network as a process outside of any container sees it
 */
public record MachineAccess(
    HostFiles files,
    ContainerNetwork network,
    Optional<StateDirectory> state,
    Optional<MachineSystem> system) {}
