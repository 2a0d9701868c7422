/**
 * The scheduler: filters the nodes for a task, then picks the least loaded branch and node.
 *
 * <p>Start at {@link dev.swarmsim.scheduler.placement.Scheduler}. Each {@link
 * dev.swarmsim.scheduler.placement.Filter} can explain its rejections, and {@link
 * dev.swarmsim.scheduler.placement.PlacementExplainer} explains a whole placement.
 *
 * <p>{@link dev.swarmsim.scheduler.placement.SchedulerLoop} tracks commits, triggers passes and
 * writes their decisions in batches. Everything else is a function from a cluster snapshot to
 * placements and reasons. Nothing is random: where SwarmKit depends on hash table order, ties go to
 * the lower slot and the lower node id.
 *
 * <p>Cluster (CSI) volumes are not supported. Source: SwarmKit, {@code manager/scheduler} and
 * {@code manager/constraint}.
 */
package dev.swarmsim.scheduler.placement;
