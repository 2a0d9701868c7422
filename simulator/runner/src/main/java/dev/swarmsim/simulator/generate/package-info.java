/**
 * Random faults and commands for campaigns. Start at {@link
 * dev.swarmsim.simulator.generate.ScenarioGenerator}, which expands a {@code swarm:} section into a
 * concrete scenario within its fault budget. All random choices are made before the run starts.
 * Internal: not a supported API.
 */
package dev.swarmsim.simulator.generate;
