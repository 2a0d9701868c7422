/**
 * What a swarm provides, for the judge. Start at {@code SwarmObservations}. {@code SwarmData}
 * describes the mounts, {@code SwarmRoutes} compares the {@code ServiceLinks}, and {@code
 * DoubtfulTasks} finds tasks that may not run in the real swarm. {@code NextTasks} covers those
 * that start after the run.
 */
package dev.swarmsim.simulator.advice.swarm.harm;
