/**
 * Prometheus metrics: {@code Exposition} writes the format, and {@code MemberMetrics} are those of
 * every orchestrator's Raft members.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.cluster.metrics;
