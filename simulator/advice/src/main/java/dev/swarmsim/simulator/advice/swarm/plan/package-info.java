/**
 * The commands {@code plan} and {@code diff} for a swarm. {@code Planner} runs a {@code
 * PlannedCommand} and compares the objects before and after it with {@code SpecDiff}, so no rule of
 * Docker is repeated here. {@code SwarmPlanWording} adds the {@code Assumptions}, and the warnings
 * of {@code KeptVolumes} and {@code KeptNetworks}. {@code SwarmDrift} compares two swarm files.
 */
package dev.swarmsim.simulator.advice.swarm.plan;
