/**
 * The manager inside a daemon: connects the Raft library to the scheduler.
 *
 * <p>Start with {@link Manager}, a Raft member ({@code RaftHost}) with a {@link Replica} of the
 * store. While it is leader it has a {@link Leadership}, which runs the control loops and proposes
 * their transactions. {@link ControlGateway} forwards control requests to the leader.
 *
 * <p>When a manager starts or stops is decided in {@code world.membership}.
 */
package dev.swarmsim.simulator.swarm.world.manager;
