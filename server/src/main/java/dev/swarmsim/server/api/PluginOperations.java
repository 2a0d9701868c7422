package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.json.PluginJson;
import java.util.concurrent.CompletableFuture;

/** {@code /plugins}: the plugins that the scenario installs on the node. */
final class PluginOperations {
  private PluginOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/plugins", PluginOperations::list)
        .add("GET", "/plugins/{}/json", PluginOperations::inspect);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filters = call.filters();
    return call.ask(daemon -> daemon.system().plugins(filters))
        .thenApply(plugins -> Responses.ok(plugins.stream().map(PluginJson::of).toList()));
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.ask(daemon -> daemon.system().plugin(call.argument()))
        .thenApply(plugin -> Responses.ok(PluginJson.of(plugin)));
  }
}
