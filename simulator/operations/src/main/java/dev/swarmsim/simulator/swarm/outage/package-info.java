/**
 * Reads {@code docker events} as an outage. Start at {@link
 * dev.swarmsim.simulator.swarm.outage.SwarmEventImport}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.swarm.outage;
