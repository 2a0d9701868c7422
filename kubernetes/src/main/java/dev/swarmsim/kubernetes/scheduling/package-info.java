/**
 * kube-scheduler: chooses a node for each pod.
 *
 * <p>Start with {@link PodScheduler}, which takes pods from the {@link SchedulingQueue}. {@link
 * ClusterLoad} is what the nodes hold. For one pod, {@link NodeFilters} says why a node cannot take
 * it and {@link NodeScores} ranks the rest, with the help of {@link ClaimFilter}, {@link
 * TopologySpread} and {@link PodAffinity}. If no node is left, {@link FailedAttempts} reports that,
 * and makes room by a {@link Preemption}.
 *
 * <p>{@link PlacementModel}, {@link PodForecast} and {@link ReplicaCounter} ask the same filters
 * without a run.
 *
 * <p>Filters, weights and texts are those of the default profile. Nodes report no images, so there
 * is no score for having the image.
 */
package dev.swarmsim.kubernetes.scheduling;
