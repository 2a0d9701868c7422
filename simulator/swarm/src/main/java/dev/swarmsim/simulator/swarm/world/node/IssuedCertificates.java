package dev.swarmsim.simulator.swarm.world.node;

import java.util.Map;
import java.util.TreeMap;

/**
 * The certificates that leaders have issued and joining nodes have not fetched yet. It stands in
 * for the certificate in SwarmKit's node object, which a joining node polls.
 */
public final class IssuedCertificates {
  private final Map<String, NodeCertificate> byNodeId = new TreeMap<>();

  public void put(String nodeId, NodeCertificate certificate) {
    byNodeId.put(nodeId, certificate);
  }

  /** Removes and returns the certificate of a node that has been admitted. */
  public NodeCertificate fetch(String nodeId) {
    return byNodeId.remove(nodeId);
  }
}
