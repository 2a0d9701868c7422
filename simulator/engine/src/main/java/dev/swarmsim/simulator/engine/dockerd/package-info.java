/**
 * What dockerd does with a request before the swarm or the machine sees it: lookup, filters,
 * generated names, network resolution, validation, prune rules and image search.
 *
 * <p>Start at {@link dev.swarmsim.simulator.engine.dockerd.Dockerd}. It wraps the {@link
 * dev.swarmsim.simulator.engine.Engine} of one node and has a backend for each kind of object. The
 * Engine API and the in-process docker command both call it, so neither has rules of its own.
 * Operations that need no such rule, such as starting a container, are called on the Engine
 * directly.
 *
 * <p>Each list has a filter type. Its constructor validates keys and values, so a command line can
 * be checked without a swarm. Errors are {@link dev.swarmsim.simulator.engine.EngineException}s
 * with Docker's status and message: thrown if the request itself is invalid, otherwise in the
 * returned future.
 *
 * <p>Every control request takes virtual time. Therefore reading and writing are separate methods,
 * and a caller that has read an object does not read it again to update it.
 *
 * <p>This package has no state, knows no HTTP and prints nothing.
 */
package dev.swarmsim.simulator.engine.dockerd;
