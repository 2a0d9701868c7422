/**
 * The {@code docker swarm} commands, listed in {@code SwarmCommands}: init, join, leave, settings,
 * tokens, autolock and the root CA.
 *
 * <p>{@code ClusterOptions} has the flags that init and update share. Role changes are in {@code
 * docker.node}.
 */
package dev.swarmsim.simulator.docker.swarm;
