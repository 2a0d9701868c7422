package dev.swarmsim.simulator.scenario;

import dev.swarmsim.raft.ElectionRules;
import dev.swarmsim.raft.RaftConfig;

/**
 * Raft and swarm settings. The defaults are Docker's.
 *
 * @param raft ticks, elections, the quorum rule
 * @param snapshotEvery log entries between snapshots
 * @param heartbeatNanos how often a worker reports to its manager, in virtual nanoseconds
 * @param taskHistory how many ended tasks of a slot are kept
 */
public record Settings(RaftConfig raft, int snapshotEvery, long heartbeatNanos, int taskHistory) {

  /**
   * Returns Docker's defaults: {@link RaftConfig#docker()} with etcd's election rules, 10,000
   * entries, 5 s, 5 tasks.
   */
  public static Settings docker() {
    RaftConfig raft = RaftConfig.docker().but().electionRules(ElectionRules.ETCD).build();
    return new Settings(raft, 10_000, 5_000_000_000L, 5);
  }
}
