/**
 * Reconciles services with their tasks: scaling, restarts, rolling updates, jobs and cleanup.
 *
 * <p>Start at {@link dev.swarmsim.scheduler.orchestrator.OrchestratorLoops}, which lists the
 * leader's control loops. Each reacts to commits with transactions that read the store when they
 * run, so repeating one is harmless. A new leader rebuilds in-memory state (restart history,
 * delayed starts, running updates) from the store to the same extent as SwarmKit.
 *
 * <p>Where SwarmKit depends on hash table order, lower slots and node ids come first. Choosing
 * nodes is left to the {@code placement} package, and cluster volumes are not supported. Source:
 * SwarmKit, {@code manager/orchestrator}.
 */
package dev.swarmsim.scheduler.orchestrator;
