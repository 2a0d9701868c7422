/**
 * Resolves a step's target, such as {@code leader}, to the names of nodes while a scenario runs.
 *
 * <p>Start at {@code TargetResolver}. It sees the cluster only through {@code ClusterFacts}, and
 * throws {@code UnresolvedTargetException} if no node matches.
 */
package dev.swarmsim.simulator.scenario.targets;
