/**
 * Docker's state on a machine, and the base that all parts of a daemon build on.
 *
 * <p>Start with {@link Machine}: its containers, {@link MachineAddress}, {@link NodeCertificate}
 * and {@link SavedNode} survive a restart of the daemon. {@link NodeMessage} is the protocol
 * between nodes. The parts of a daemon see their process as a {@link NodeContext} and the rest of
 * the simulation as an {@link Environment}.
 *
 * <p>Nothing here depends on the daemon itself or on faults.
 */
package dev.swarmsim.simulator.swarm.world.node;
