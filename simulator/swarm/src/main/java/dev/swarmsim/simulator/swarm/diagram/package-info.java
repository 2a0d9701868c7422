/**
 * Draws a swarm's nodes, services and tasks, and names the entries of its log. Start at {@code
 * SwarmDrawing}.
 */
package dev.swarmsim.simulator.swarm.diagram;
