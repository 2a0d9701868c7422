/**
 * Swarm as a plug-in. Start at {@code SwarmPlugin}, which creates a {@code SwarmCluster}. That
 * joins the daemons of {@code world} and the checks of {@code simulator.check} with the
 * explanations, drawing and clients of the other packages.
 */
package dev.swarmsim.simulator.swarm;
