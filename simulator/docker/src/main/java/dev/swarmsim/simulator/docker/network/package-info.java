/**
 * The {@code docker network} commands, listed in {@code NetworkCommands}.
 *
 * <p>The daemon decides whether a network belongs to the node or to the swarm. The network flags of
 * services are in {@code docker.service}.
 */
package dev.swarmsim.simulator.docker.network;
