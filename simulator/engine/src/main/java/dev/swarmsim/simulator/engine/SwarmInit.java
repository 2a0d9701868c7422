package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.NodeSpec;
import java.util.List;

/**
 * Parameters of {@code docker swarm init}.
 *
 * @param forceNewCluster whether to keep this manager's state and drop all other members
 * @param settings overrides of Docker's defaults; other fields are unset
 * @param addressPools the pools that subnets are allocated from; empty for the default
 * @param subnetSize the prefix length of subnets; 0 for the default
 * @param dataPathPort the UDP port of overlay traffic; 0 for the default
 * @param advertiseAddress the address that other nodes connect to; empty for the node's address
 * @param listenPort the manager's port; 0 for the default
 */
public record SwarmInit(
    boolean forceNewCluster,
    NodeSpec.Availability availability,
    ClusterSpec settings,
    List<String> addressPools,
    int subnetSize,
    int dataPathPort,
    String advertiseAddress,
    int listenPort) {
  /** Docker's defaults. */
  public static final SwarmInit DEFAULT =
      new SwarmInit(
          false,
          NodeSpec.Availability.ACTIVE,
          ClusterSpec.getDefaultInstance(),
          List.of(),
          0,
          0,
          "",
          0);

  public SwarmInit {
    addressPools = List.copyOf(addressPools);
  }
}
