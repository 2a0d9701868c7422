package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.SwarmMessage;

/**
 * A message between a leader's dispatcher and a node's agent.
 *
 * @param timeNanos virtual time of the message
 * @param leader the leader's host name
 * @param group the leader's Raft group
 * @param term the leader's term
 * @param nodeId the agent's node
 * @param message the message that the dispatcher received or sent
 */
public record AgentTalk(
    long timeNanos, String leader, String group, long term, String nodeId, SwarmMessage message) {}
