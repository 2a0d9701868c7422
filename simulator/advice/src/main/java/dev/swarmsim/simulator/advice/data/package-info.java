/**
 * The one question about data: does the new container see what the old one wrote, and is it the
 * only writer? Start at {@code DataComparison} and {@code Writers}. An orchestrator describes each
 * {@code ReplicaMounts} by its {@code MountedPaths}s and their {@code MountBacking}. {@code
 * DataRoles} decides whether a directory matters.
 */
package dev.swarmsim.simulator.advice.data;
