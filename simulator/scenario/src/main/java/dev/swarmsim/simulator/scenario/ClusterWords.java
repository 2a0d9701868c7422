package dev.swarmsim.simulator.scenario;

/**
 * What an orchestrator calls its parts, in lower case and in the singular.
 *
 * @param cluster all machines together, such as {@code swarm}
 * @param manager a machine with a Raft member, such as {@code control plane}
 * @param unit what it places on a node, such as {@code pod}
 * @param members the plural for its Raft members, such as {@code members of etcd}
 */
public record ClusterWords(String cluster, String manager, String unit, String members) {
  static final ClusterWords NEUTRAL = new ClusterWords("cluster", "member", "task", "members");
}
