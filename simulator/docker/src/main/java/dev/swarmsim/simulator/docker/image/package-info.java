/**
 * The {@code docker image} commands, {@code login}, {@code logout}, {@code search} and {@code
 * builder prune}, listed in {@code ImageCommands}.
 *
 * <p>Build contexts and archives are the user's files; no command opens a real file itself.
 */
package dev.swarmsim.simulator.docker.image;
