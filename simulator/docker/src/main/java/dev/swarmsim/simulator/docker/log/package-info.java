/**
 * Flags and polling that {@code docker logs} and {@code docker service logs} share.
 *
 * <p>{@code LogOptions} prints lines, and {@code LogWatch} implements {@code --follow}. The
 * commands choose the containers.
 */
package dev.swarmsim.simulator.docker.log;
