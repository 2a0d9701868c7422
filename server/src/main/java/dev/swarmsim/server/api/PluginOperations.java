package dev.swarmsim.server.api;

import dev.swarmsim.simulator.dockerd.SystemBackend;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code /plugins}: a simulated node has none besides Docker's own drivers. */
final class PluginOperations {
  private PluginOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/plugins", call -> CompletableFuture.completedFuture(Answers.ok(List.of())))
        .add(
            "GET",
            "/plugins/{}/json",
            call -> {
              throw SystemBackend.noSuchPlugin(call.argument());
            });
  }
}
