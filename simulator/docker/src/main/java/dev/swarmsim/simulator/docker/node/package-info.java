/**
 * The {@code docker node} commands, listed in {@code NodeCommands}.
 *
 * <p>They read and update node objects on a manager. Joining and leaving are in {@code
 * docker.swarm}.
 */
package dev.swarmsim.simulator.docker.node;
