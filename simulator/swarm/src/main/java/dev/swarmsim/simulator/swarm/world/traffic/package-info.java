/**
 * Names and connections between containers, computed on demand from each node's view of the swarm.
 *
 * <p>{@link IngressRouter} leads from a port of a node to a container. {@link ContainerTraffic} is
 * the network inside a container, with {@link EmbeddedDns} for names. {@code
 * local.ContainerServers} decides what a container responds. No packets enter the event queue.
 */
package dev.swarmsim.simulator.swarm.world.traffic;
