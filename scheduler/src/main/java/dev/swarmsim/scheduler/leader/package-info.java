/**
 * The leader role of a manager: runs the control loops, serializes their transactions, and handles
 * joins and role changes.
 *
 * <p>Start at {@link dev.swarmsim.scheduler.leader.Leader}, which takes input and time and returns
 * {@link dev.swarmsim.scheduler.leader.LeaderEffect}s. This package does not call Raft: the host
 * executes proposals and membership changes and reports the outcome. Source: SwarmKit, {@code
 * manager/manager.go}, {@code manager/role_manager.go}, {@code ca/server.go}.
 */
package dev.swarmsim.scheduler.leader;
