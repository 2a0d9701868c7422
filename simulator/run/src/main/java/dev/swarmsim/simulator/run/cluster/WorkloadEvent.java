package dev.swarmsim.simulator.run.cluster;

/**
 * An event of a simulated workload, named as the real orchestrator names it.
 *
 * @param workload with its namespace, if the orchestrator has namespaces
 * @param unit the id of the replica or other object that it is about
 */
public record WorkloadEvent(
    long timeNanos, String workload, String unit, String reason, boolean warning) {}
