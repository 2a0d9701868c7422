/**
 * The {@code docker volume} commands, listed in {@code VolumeCommands}.
 *
 * <p>They act on the local volumes of one node. Cluster volumes are not simulated.
 */
package dev.swarmsim.simulator.docker.volume;
