/**
 * What an orchestrator is to everything above it. This package knows neither Swarm nor Kubernetes.
 *
 * <pre>
 * OrchestratorPlugin     profile, checks, validation of commands; creates a
 *   SimCluster           processes, facts, client, liveness
 *     ClusterView        machines and Raft members, for reading
 *     ClusterContainers  Engines and traffic, if it has containers
 *     StoredState        workloads and units in one member's store
 *     Reasons            what explain says
 *     ObjectDrawing      what is drawn besides machines and members
 * </pre>
 *
 * <p>Start at {@code OrchestratorPlugin}. A cluster is created from a {@code ClusterSetup}, and
 * reports to {@code ClusterEvents}, which each {@code Observer} receives. {@code WorldStage} drives
 * it.
 */
package dev.swarmsim.simulator.run.cluster;
