package dev.swarmsim.simulator.run.cluster;

/**
 * The settings of a workload that decide what its ready replicas mean.
 *
 * @param restart the client's command that replaces its replicas, and changes nothing else
 * @param probes how many of its containers have a health check or readiness probe
 * @param paused whether it ignores new releases
 */
public record WorkloadSetup(String restart, long probes, boolean paused) {}
