package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.NetworkRequest;
import dev.swarmsim.simulator.engine.dockerd.NetworkFilter;
import dev.swarmsim.simulator.engine.json.NetworkJson;
import dev.swarmsim.simulator.engine.json.NodeNetworkJson;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** {@code /networks}: local networks, and the swarm networks visible to the node. */
final class NetworkOperations {

  private static final int LOCAL_ID_DIGITS = 64;

  private NetworkOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/networks", NetworkOperations::list)
        .add("POST", "/networks/create", NetworkOperations::create)
        .add("POST", "/networks/prune", NetworkOperations::prune)
        .add("POST", "/networks/{}/connect", NetworkOperations::connect)
        .add("POST", "/networks/{}/disconnect", NetworkOperations::disconnect)
        .add("GET", "/networks/{}", NetworkOperations::inspect)
        .add("DELETE", "/networks/{}", NetworkOperations::remove);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new NetworkFilter(call.filters());
    return call.await(daemon -> daemon.networks().list(filter))
        .thenApply(all -> Responses.ok(all.stream().map(NodeNetworkJson::listed).toList()));
  }

  private static CompletableFuture<HttpResponse> create(EngineCall call) {
    // Clients of API 1.44 and later do not send CheckDuplicate.
    NetworkRequest request = NetworkJson.readRequest(call.body(), call.version().atLeast(44));
    return call.node()
        .await(engine -> {
          String warning =
              engine.networks().local().stream()
                  .filter(other -> other.name().equals(request.name()))
                  .findFirst()
                  .map(other ->
                      "Network with name %s (id : %s) already exists"
                          .formatted(other.name(), other.id()))
                  .orElse("");
          return engine
              .networks()
              .create(request)
              .thenApply(id ->
                  new JsonObject()
                      .put("Id", id)
                      .put("Warning", id.length() == LOCAL_ID_DIGITS ? warning : "")
                      .build());
        })
        .thenApply(created -> HttpResponse.json(201, Json.compact(created)));
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    boolean verbose = call.request().flag("verbose");
    String scope = call.request().parameter("scope").orElse("");
    return call.await(daemon -> daemon.networks().find(call.argument(), scope, verbose))
        .thenApply(network -> Responses.ok(NodeNetworkJson.of(network)));
  }

  private static CompletableFuture<HttpResponse> remove(EngineCall call) {
    return call.node()
        .await(engine -> engine.networks().remove(call.argument()))
        .thenApply(_ -> Responses.noContent());
  }

  private static CompletableFuture<HttpResponse> connect(EngineCall call) {
    Map<?, ?> body = object(call.body());
    var endpoint = new TreeMap<String, Object>();
    object(body.get("EndpointConfig")).forEach((key, value) -> endpoint.put(key + "", value));
    return call.node()
        .await(engine -> engine.lifecycle().connect(call.argument(), container(body), endpoint))
        .thenApply(_ -> Responses.done());
  }

  private static CompletableFuture<HttpResponse> disconnect(EngineCall call) {
    Map<?, ?> body = object(call.body());
    boolean force = Boolean.TRUE.equals(body.get("Force"));
    return call.node()
        .await(engine -> engine.lifecycle().disconnect(call.argument(), container(body), force))
        .thenApply(_ -> Responses.done());
  }

  private static Map<?, ?> object(Object tree) {
    return tree instanceof Map<?, ?> map ? map : Map.of();
  }

  private static String container(Map<?, ?> body) {
    return body.get("Container") == null ? "" : String.valueOf(body.get("Container"));
  }

  private static CompletableFuture<HttpResponse> prune(EngineCall call) {
    return call.await(daemon -> daemon.networks().prune(call.filters()))
        .thenApply(names ->
            Responses.ok(
                new JsonObject().put("NetworksDeleted", names.isEmpty() ? null : names).build()));
  }
}
