/**
 * The commands {@code safe} ({@code NodeSafety}) and {@code reboots} ({@code RebootOrder}). An
 * orchestrator's {@code Upkeep} runs the steps, and returns an {@code Attempt} with the commands
 * and their cost.
 */
package dev.swarmsim.simulator.advice.maintenance;
