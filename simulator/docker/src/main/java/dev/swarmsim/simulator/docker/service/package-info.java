/**
 * The {@code docker service} commands and the flags that build a service spec.
 *
 * <p>{@code ServiceCommands} lists them. {@code ServiceCreateCommand} and {@code
 * ServiceUpdateCommand} combine the {@code Options} classes, and {@code References} replaces names
 * by ids. Waiting for convergence is in {@code docker.progress}; the managers validate the spec.
 */
package dev.swarmsim.simulator.docker.service;
