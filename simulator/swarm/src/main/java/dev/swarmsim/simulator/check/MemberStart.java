package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;

/**
 * Start or restart of a manager's Raft member.
 *
 * @param timeNanos virtual time of the start
 * @param node the manager's host name
 * @param member its member id; a manager that is demoted and promoted again gets a new one
 * @param group its Raft group; a forced new cluster is a new group
 * @param durable the state recovered from disk
 */
public record MemberStart(
    long timeNanos, String node, MemberId member, String group, DurableState durable) {
  /** Returns the start without its member and group. */
  public RaftStart withoutGroup() {
    return new RaftStart(timeNanos, node, durable);
  }
}
