/**
 * Plays the input of a swarm on Kubernetes, and compares the two.
 *
 * <p>{@code SwarmInput} observes a swarm, and queues its faults and its users' changes. Start at
 * {@code Twin}, the Kubernetes cluster that replays them: {@code ServiceManifest} translates a
 * service, and {@code TwinOperator} sends it. A {@code ComparedSide} measures either side in the
 * same way, from its recording. {@code OutageCauses} names what it waits for. The result is a
 * {@code KubernetesComparison}, which {@code ComparisonSummary} words and {@code ComparisonPage}
 * draws.
 */
package dev.swarmsim.simulator.report.compare;
