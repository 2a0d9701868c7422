/**
 * The Engine operations that are local to one node: containers, execs, images, networks, volumes
 * and events.
 *
 * <p>Start with {@link LocalEngine}, then {@link NodeContainers}. {@link ContainerServers} decides
 * what a container responds on a port. Operations run through the {@link OperationQueue} and
 * publish events to the {@link EventLog}. {@link EngineHost} is their only view of the daemon.
 *
 * <p>State that survives a restart of the daemon is in {@code simulator.container.host}.
 */
package dev.swarmsim.simulator.container.local;
