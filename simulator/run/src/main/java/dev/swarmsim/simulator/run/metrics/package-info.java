/**
 * Prometheus metrics: {@code Exposition} writes the format, and {@code MemberMetrics} are those of
 * every orchestrator's Raft members.
 */
package dev.swarmsim.simulator.run.metrics;
