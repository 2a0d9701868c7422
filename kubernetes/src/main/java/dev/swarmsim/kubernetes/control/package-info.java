/**
 * What all controllers share.
 *
 * <p>A {@link Controller} is a function from cached objects to a {@link SyncPlan}. The {@link
 * ControllerLoop} fills the cache from watches, calls the controllers and sends their requests. It
 * runs while its {@link LeaderElection} holds a lease. {@link EventRecorder} writes events.
 */
package dev.swarmsim.kubernetes.control;
