/**
 * Random faults and commands for campaigns. Start at {@link
 * dev.swarmsim.simulator.runner.generate.ScenarioGenerator}, which expands a {@code swarm:} section
 * into a concrete scenario within its fault budget. All random choices are made before the run
 * starts.
 */
package dev.swarmsim.simulator.runner.generate;
