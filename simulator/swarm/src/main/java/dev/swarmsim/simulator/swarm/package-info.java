/**
 * Swarm as a plug-in. Start at {@code SwarmPlugin}, which creates a {@code SwarmCluster}. That
 * joins the daemons of {@code simulator.world} and the checks of {@code simulator.check}, whose
 * packages keep their released names, with the explanations, drawing and clients of the packages
 * below this one.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.swarm;
