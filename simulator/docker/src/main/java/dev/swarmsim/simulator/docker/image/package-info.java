/**
 * The {@code docker image} commands, {@code search} and {@code builder prune}, listed in {@code
 * ImageCommands}.
 *
 * <p>Simulated images have a name and no content, so they cannot be built, saved or pushed.
 */
package dev.swarmsim.simulator.docker.image;
