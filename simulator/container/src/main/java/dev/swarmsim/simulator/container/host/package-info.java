/**
 * The containers, volumes and networks of one machine. They survive a restart of the daemon, which
 * receives their events only while it runs.
 *
 * <p>Start with {@link ContainerRuntime}. {@link TaskContainers} runs containers for the swarm
 * agent. {@link StandaloneContainers} holds the standalone containers ({@code docker run}), each an
 * {@link StandaloneContainer} with Docker's restart policy. {@link HostContainer} is the common
 * interface of both kinds. {@link Volumes} and {@link LocalNetworks} hold the volumes and networks.
 * {@link ActiveContainers} indexes addresses and ports, and {@link RunningTasks} counts containers.
 *
 * <p>The lifecycle of a single container is in {@code simulator.container}, the Engine's operations
 * in {@code simulator.container.local}. Only ids, names and container behaviour are random, and all
 * derive from the world's seed.
 */
package dev.swarmsim.simulator.container.host;
