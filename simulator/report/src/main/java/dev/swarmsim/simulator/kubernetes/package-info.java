/**
 * Estimates what a Kubernetes cluster with default settings would do under the faults of a run.
 *
 * <p>Start at {@code KubernetesRecorder}, which translates a run into {@code ClusterEvent}s. {@code
 * KubernetesModel} passes them to {@code ControlPlaneRules}, {@code NodeRules}, {@code PodRules}
 * and {@code RolloutRules}. These set {@code ModelTimers} and write {@code PhaseSpan}s to the
 * {@code ComparisonLog}. The result is a {@code KubernetesComparison}.
 *
 * <p>No second orchestrator is simulated: the rules apply timings of Kubernetes 1.36 and place no
 * pods. Internal: not a supported API.
 */
package dev.swarmsim.simulator.kubernetes;
