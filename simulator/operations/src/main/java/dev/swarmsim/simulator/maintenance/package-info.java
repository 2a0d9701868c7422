/**
 * The commands {@code safe} ({@code NodeSafety}) and {@code reboots} ({@code RebootOrder}). An
 * orchestrator's {@code Upkeep} runs the steps, and returns an {@code Attempt} with the commands
 * and their cost.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.maintenance;
