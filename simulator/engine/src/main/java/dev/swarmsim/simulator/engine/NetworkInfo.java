package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.Network;
import java.util.List;
import java.util.Optional;

/**
 * A network as seen by one Engine.
 *
 * @param network name, driver, subnets and options; the id has 64 hexadecimal digits for a local
 *     network and 25 characters for a swarm network
 * @param swarm whether it has swarm scope
 * @param here its state on this node; empty if it exists only in the managers' store
 */
public record NetworkInfo(Network network, boolean swarm, Optional<Presence> here) {

  /**
   * The state of a network on one node.
   *
   * @param createdAtNanos the virtual time at which this node created it
   * @param attachments the local containers and the node's load balancer
   * @param peers the nodes known to have the network, including this one
   * @param services the known services on it; filled only for verbose requests
   */
  public record Presence(
      long createdAtNanos,
      List<Attachment> attachments,
      List<String> peers,
      List<ServiceOnNetwork> services) {
    public Presence {
      attachments = List.copyOf(attachments);
      peers = List.copyOf(peers);
      services = List.copyOf(services);
    }
  }

  /**
   * An endpoint on a network.
   *
   * @param key the container's id, or {@code lb-front} for a load balancer
   * @param name the container's name
   * @param address with prefix length; empty on networks without addresses
   */
  public record Attachment(String key, String name, String address) {}

  /**
   * A service on a network.
   *
   * @param vip the virtual IP without prefix length; empty in DNS round-robin mode
   * @param tasks the tasks that receive traffic
   */
  public record ServiceOnNetwork(String name, String vip, List<Backend> tasks) {
    public ServiceOnNetwork {
      tasks = List.copyOf(tasks);
    }
  }

  /** A task that receives traffic: container name, address without prefix length, and node. */
  public record Backend(String name, String address, String node) {}

  /** Returns the network id. */
  public String id() {
    return network.getId();
  }

  /** Returns the network name. */
  public String name() {
    return network.getSpec().getAnnotations().getName();
  }

  /** Returns the driver; empty for a swarm network that is not allocated yet. */
  public String driver() {
    return network.getDriverState().getName();
  }

  /** Returns the virtual creation time: the local one if the network is present on this node. */
  public long createdAtNanos() {
    return here.map(Presence::createdAtNanos).orElse(network.getMeta().getCreatedAt());
  }

  /** Returns {@code swarm} or {@code local}. */
  public String scope() {
    return swarm ? "swarm" : "local";
  }
}
