/**
 * The {@code docker volume} commands, listed in {@code VolumeCommands}.
 *
 * <p>They act on the local volumes of one node. Cluster volumes are not simulated. Internal: not a
 * supported API.
 */
package dev.swarmsim.simulator.docker.volume;
