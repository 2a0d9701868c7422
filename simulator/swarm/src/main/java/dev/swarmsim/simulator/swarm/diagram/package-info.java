/**
 * Draws a swarm's nodes, services and tasks, and names the entries of its log. Start at {@code
 * SwarmDrawing}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.swarm.diagram;
