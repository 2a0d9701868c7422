package dev.swarmsim.simulator.scenario;

import dev.swarmsim.raft.ElectionRules;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftConfigBuilder;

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

  /**
   * Returns the configuration of a member of etcd, whose tick is its heartbeat. Docker's defaults
   * stand for those of etcd: a heartbeat every 100 ms, an election after 1 to 2 s, and pre-vote.
   */
  public RaftConfig ofEtcd() {
    RaftConfigBuilder etcd =
        RaftConfig.local()
            .but()
            .heartbeatTicks(1)
            .electionRules(ElectionRules.ETCD)
            .quorumRule(raft.quorumRule());
    if (raft.equals(docker().raft().withQuorumRule(raft.quorumRule()))) {
      return etcd.tickNanos(100_000_000L).electionTicks(10).build();
    }
    return etcd.tickNanos(raft.tickNanos() * raft.heartbeatTicks())
        .electionTicks(Math.max(2, raft.electionTicks() / raft.heartbeatTicks()))
        .preVote(raft.preVote())
        .build();
  }

  /** Returns Docker's defaults with this quorum rule. */
  public Settings withoutTuning() {
    Settings standard = docker();
    return new Settings(
        standard.raft.withQuorumRule(raft.quorumRule()),
        standard.snapshotEvery,
        standard.heartbeatNanos,
        standard.taskHistory);
  }
}
