package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.NodeSpec.Availability;

/**
 * Identity and bootstrap settings of the manager that becomes leader.
 *
 * @param nodeId the manager's node id
 * @param clusterId the id for the cluster object if there is none yet
 * @param availability the availability for its node object if there is none yet ({@code swarm init
 *     --availability})
 * @param beginning the initial settings of a new swarm: autolock, address pools, subnet size and
 *     data path port ({@code swarm init})
 */
public record Incumbent(
    String nodeId, String clusterId, Availability availability, Cluster beginning) {
  /** Creates settings that bootstrap a new swarm with the defaults. */
  public Incumbent(String nodeId, String clusterId, Availability availability) {
    this(nodeId, clusterId, availability, Cluster.getDefaultInstance());
  }
}
