package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.DurableState;

/**
 * Start or restart of a Raft member.
 *
 * @param timeNanos virtual time of the start
 * @param node the name of the member's machine
 * @param durable the state recovered from disk
 */
public record RaftStart(long timeNanos, String node, DurableState durable) {}
