package dev.swarmsim.server.api;

import dev.swarmsim.simulator.engine.ContainerErrors;

/** Operations that cannot be simulated: they respond with 501 and an explanation. */
final class UnsimulatedOperations {

  private UnsimulatedOperations() {}

  static void addTo(Routes routes) {
    routes.addUnsimulated(
        "POST",
        "/session",
        _ -> {
          throw ContainerErrors.noBuildKit();
        });
    reject(
        routes, "POST", "/plugins/pull", "install a plugin", "it simulates Docker's own drivers");
  }

  private static void reject(
      Routes routes, String method, String path, String what, String instead) {
    routes.addUnsimulated(
        method,
        path,
        _ -> {
          throw ContainerErrors.unsimulated(what, instead);
        });
  }
}
