package dev.swarmsim.simulator.cluster;

import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import java.util.Optional;

/**
 * What the shell of a machine reaches.
 *
 * @param files those that its containers can mount
 * @param network as a process outside of any container sees it
 */
public record MachineAccess(
    HostFiles files,
    ContainerNetwork network,
    Optional<StateDirectory> state,
    Optional<MachineSystem> system) {}
