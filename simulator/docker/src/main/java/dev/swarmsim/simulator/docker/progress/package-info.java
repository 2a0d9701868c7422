/**
 * Waits for a service to converge and prints its progress, as docker does without {@code --detach}.
 *
 * <p>Start at {@code Convergence}, which polls the daemon. {@code ConvergenceWatch} decides when to
 * stop, with one {@code TaskProgress} for each service mode. Nothing here changes the swarm.
 */
package dev.swarmsim.simulator.docker.progress;
