package dev.swarmsim.simulator.scenario;

/**
 * What an orchestrator calls its parts, in lower case and in the singular.
 *
 * @param cluster all machines together, such as {@code swarm}
 * @param manager a machine with a Raft member, such as {@code control plane}
 * @param member one Raft member, such as {@code etcd member}
 * @param members its plural
 * @param workload what a condition such as {@code running(web)} names
 * @param unit what it places on a node, such as {@code pod}
 * @param slotSeparator stands between the workload and the slot in the name of a unit
 */
public record ClusterWords(
    String cluster,
    String manager,
    String member,
    String members,
    String workload,
    String unit,
    String slotSeparator) {
  static final ClusterWords NEUTRAL =
      new ClusterWords("cluster", "member", "member", "members", "workload", "unit", ".");

  /** Returns the name of the unit that is recorded as its workload, a dot and its slot. */
  public String unitName(String recorded) {
    return recorded.replaceFirst("\\.$", "").replaceFirst("\\.(?=[^.]*$)", slotSeparator);
  }
}
