/**
 * The leader's side of the agent protocol: sessions, heartbeats, assignments and task status
 * reports (SwarmKit, {@code manager/dispatcher}).
 *
 * <p>Start at {@link dev.swarmsim.scheduler.dispatcher.Dispatcher}; {@code Liveness} decides when a
 * silent node is down. Followers redirect agents with {@link
 * dev.swarmsim.scheduler.dispatcher.FollowerReplies}. The dispatcher does not place or replace
 * tasks; the scheduler and the orchestrators do.
 */
package dev.swarmsim.scheduler.dispatcher;
