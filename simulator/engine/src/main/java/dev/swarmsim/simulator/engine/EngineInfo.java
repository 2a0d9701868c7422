package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.Peer;
import java.util.List;
import java.util.Optional;

/**
 * Status of an Engine, as shown by {@code docker info}.
 *
 * @param state {@code inactive}, {@code pending}, {@code active}, {@code error} or {@code locked}
 * @param nodeId empty outside a swarm
 * @param nodeAddress the advertised address
 * @param manager whether it is currently a manager (Docker: ControlAvailable)
 * @param error Docker's message if the swarm is unreachable
 * @param cluster this manager's copy, without the unlock key; empty on workers and without a leader
 * @param managers the number of managers, including dead ones; 0 on workers
 * @param nodes the number of nodes; 0 if unknown
 * @param peers the known managers, sorted by address
 * @param description platform, resources, plugins and labels
 * @param serverVersion the reported Engine version
 * @param containersRunning the number of running containers
 * @param containersStopped the number of stopped containers
 */
public record EngineInfo(
    String state,
    String nodeId,
    String nodeAddress,
    boolean manager,
    Optional<String> error,
    Optional<Cluster> cluster,
    int managers,
    int nodes,
    List<Peer> peers,
    NodeDescription description,
    String serverVersion,
    int containersRunning,
    int containersStopped) {
  /** The version of the simulated Engine. */
  public static final String SERVER_VERSION = "20.10.24";

  private static final String SWARM_PORT = "2377";

  private static final String TWO_MANAGERS =
      """
      WARNING: Running Swarm in a two-manager configuration. This configuration provides
               no fault tolerance, and poses a high risk to lose control over the cluster.
               Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the
               Swarm for fault-tolerance.\
      """;

  /** Returns the cluster id, which only managers know. */
  public Optional<String> clusterId() {
    return cluster.map(Cluster::getId);
  }

  /** Returns the address and port of this manager in the Raft membership, for join commands. */
  public String joinAddress() {
    return peers.stream()
        .filter(peer -> peer.getNodeId().equals(nodeId))
        .map(Peer::getAddress)
        .findFirst()
        .orElse(nodeAddress + ":" + SWARM_PORT);
  }

  /** Returns the warnings of {@code docker info}. */
  public List<String> warnings() {
    return manager && managers == 2 ? List.of(TWO_MANAGERS) : List.of();
  }

  /** Returns the addresses of the known managers. */
  public List<String> remoteManagers() {
    return peers.stream().map(Peer::getAddress).toList();
  }
}
