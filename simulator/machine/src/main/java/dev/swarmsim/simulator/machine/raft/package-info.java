/**
 * A Raft member in a simulated process.
 *
 * <p>{@link RaftHost} runs the member on the machine's disk and clock, and passes its other effects
 * to an application, such as a Swarm manager. {@link RaftTrace} adds its steps to the trace.
 */
package dev.swarmsim.simulator.machine.raft;
