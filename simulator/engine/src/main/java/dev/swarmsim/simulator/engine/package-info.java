/**
 * The interface of one node's Docker Engine, with its value types and errors.
 *
 * <p>Start at {@link dev.swarmsim.simulator.engine.Engine}. The package {@code
 * simulator.swarm.world} implements it; the Engine API and the in-process docker command call it,
 * so they do not depend on how a node is simulated. Filters and request validation are in {@code
 * simulator.engine.dockerd}.
 */
package dev.swarmsim.simulator.engine;
