/**
 * The dockerd process of a machine, assembled from its parts.
 *
 * <p>Start with {@link Daemon}, which routes messages from other nodes to the manager, the agent
 * ({@link AgentHost}) and the swarm membership. {@link NodeEngine} serves Engine calls. A join is a
 * {@link DirectCall}. {@link Daemons} starts and kills the processes. {@link MutualTls} verifies
 * certificates between them, and {@link CertificateRenewer} renews them.
 *
 * <p>The parts are in the packages {@code engine}, {@code manager} and {@code membership}; they see
 * the daemon through interfaces only.
 */
package dev.swarmsim.simulator.swarm.world.daemon;
