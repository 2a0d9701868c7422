/**
 * The Docker Engine API over HTTP, one for each node of a live world. The routes of the control
 * port are in {@code control}.
 *
 * <p>Start at {@link dev.swarmsim.server.api.EngineApi}. Each family of operations is a class. An
 * operation parses its request, calls the node's daemon and writes the response in the form of
 * dockerd 20.10. The daemon's rules are in {@code dev.swarmsim.simulator.engine.dockerd}, shared
 * with the in-process docker command; the JSON of objects is in {@code
 * dev.swarmsim.simulator.engine.json}.
 */
package dev.swarmsim.server.api;
