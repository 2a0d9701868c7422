package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.storage.WriteAheadLog;

/**
 * A Raft member restored from disk, with its open log.
 *
 * @param group the name of the Raft group
 */
public record OpenedMember(MemberId id, String group, RaftNode raft, WriteAheadLog log) {}
