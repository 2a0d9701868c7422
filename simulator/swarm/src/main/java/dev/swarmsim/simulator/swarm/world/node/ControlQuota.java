package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.Optional;

/** A limit on control requests that is not Docker's, for a world that shares its process. */
@FunctionalInterface
public interface ControlQuota {
  /** Accepts every request. */
  ControlQuota NONE = (_, _) -> Optional.empty();

  /**
   * Returns why a request is rejected; empty to accept it. Must depend only on its arguments.
   *
   * @param store the store of the manager that received the request
   */
  Optional<String> rejection(ControlRequest request, StoreView store);
}
