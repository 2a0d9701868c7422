/**
 * Reads {@code docker events} as an outage. Start at {@link
 * dev.swarmsim.simulator.advice.swarm.outage.SwarmEventImport}.
 */
package dev.swarmsim.simulator.advice.swarm.outage;
