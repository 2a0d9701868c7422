package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.NetworkSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Network operations of an Engine. Without a leader, list and find return only the networks present
 * on the node.
 */
public interface EngineNetworks {
  /** Names of the networks that every node has. */
  List<String> PREDEFINED = List.of("bridge", "host", "none");

  /** Returns the local networks and the swarm networks visible to this node. */
  CompletableFuture<List<NetworkInfo>> list();

  /** Returns the networks with local scope, without a request to the managers. */
  default List<NetworkInfo> local() {
    return List.of();
  }

  /** Returns whether one of the {@link #local} networks has this name. */
  default boolean hasLocal(String name) {
    return local().stream().anyMatch(network -> network.name().equals(name));
  }

  /** Returns whether this node has its own instance of a swarm network. */
  default boolean hasInstance(String id) {
    return false;
  }

  /**
   * Finds a network by id, name or id prefix.
   *
   * @param verbose whether to include the services on it
   */
  CompletableFuture<NetworkInfo> find(String reference, boolean verbose);

  /**
   * Creates a network and returns its id. The scope is swarm for the overlay driver, otherwise
   * local.
   *
   * @param swarm whether to use swarm scope regardless of the driver
   */
  CompletableFuture<String> create(NetworkSpec spec, boolean swarm);

  /** Like {@link #create(NetworkSpec, boolean)}, with all options of the Engine API. */
  default CompletableFuture<String> create(NetworkRequest request) {
    return create(request.spec(), request.scope().equals("swarm"));
  }

  /** Removes a network by id, name or prefix of its id. */
  CompletableFuture<Void> remove(String reference);

  /** Removes all unused networks and returns their names, local ones first. */
  CompletableFuture<List<String>> prune(Predicate<NetworkInfo> chosen);
}
