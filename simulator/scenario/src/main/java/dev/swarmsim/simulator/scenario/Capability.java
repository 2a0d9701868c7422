package dev.swarmsim.simulator.scenario;

/**
 * Something that only some orchestrators have in swarmsim. An {@link OrchestratorProfile} declares
 * its own, and refuses whatever needs another one.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public enum Capability {
  CONTAINERS("containers", "remove it"),
  SWARM_API("Swarm's routes of the Engine API", "choose the orchestrator swarm"),
  PUBLISHED_PORTS(
      "published ports on this computer", "use the step \"request\", or a port-forward"),
  KUBERNETES_API("the Kubernetes API", "choose the orchestrator kubernetes"),
  LOAD_BALANCERS("cloud load balancers", "remove it, or choose the orchestrator kubernetes"),
  SEVERAL_PROCESSES("several processes on a node", "remove it to hit the node's only process"),
  FIREWALLS("firewalls and MTUs", "remove the fault"),
  REMOTE_SERVERS("NFS servers and log collectors", "remove the fault"),
  BACKUPS("backups", "remove the fault"),
  QUIET_TIME("quiet time", "remove the step to play the time in full"),
  SIMULATED_CLIENTS("simulated clients", "remove it"),
  CUSTOM_CHECKS("custom checks and control loops", "remove them"),
  SPARE_NODES("nodes that join later", "let all nodes be there from the start"),
  IMPORT("imported clusters", "describe its machines in a scenario"),
  ADVICE("advice for operators", "use Swarm or Kubernetes"),
  PLATFORMS("platforms other than linux/amd64", "remove it"),
  DATAGRAMS("Raft messages as datagrams", "use streams"),
  TIMING_SETTINGS(
      "Swarm's timeouts and histories",
      "keep only snapshot-every, and on Kubernetes heartbeat-interval, election-timeout and"
          + " pre-vote"),
  TWIN("a translation to another orchestrator", "start from a scenario or session of Swarm"),
  STORE_QUOTA(
      "etcd's quota and its maintenance", "remove it, or choose the orchestrator kubernetes"),
  REBALANCING("forced updates that spread containers", "plan a kubectl rollout restart instead"),
  QUORUM_RECOVERY("a command that rebuilds a lost quorum", "use Swarm or Kubernetes"),
  NAMESPACES("namespaces", "write the name alone"),
  ETCD_TOOLS("etcd and kubeadm", "remove it, or choose the orchestrator kubernetes");

  private final String description;
  private final String remedy;

  Capability(String description, String remedy) {
    this.description = description;
    this.remedy = remedy;
  }

  /** Returns a noun phrase, such as {@code simulated clients}. */
  public String description() {
    return description;
  }

  /** Returns what to do about input that needs it. */
  String remedy() {
    return remedy;
  }
}
