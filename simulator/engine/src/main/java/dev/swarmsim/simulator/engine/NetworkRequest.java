package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.NetworkSpec;

/**
 * A request to create a network.
 *
 * @param scope {@code local}, {@code swarm}, or empty for the driver's own
 * @param checkDuplicate whether to reject the name of a local network; that of a swarm network is
 *     always rejected
 */
public record NetworkRequest(NetworkSpec spec, String scope, boolean checkDuplicate) {
  /** Returns the network's name. */
  public String name() {
    return spec.getAnnotations().getName();
  }

  /** Returns the driver; bridge by default. */
  public String driver() {
    return spec.getDriver().getName().isEmpty() ? "bridge" : spec.getDriver().getName();
  }
}
