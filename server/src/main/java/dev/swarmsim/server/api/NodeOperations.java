package dev.swarmsim.server.api;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.dockerd.NodeCertificates;
import dev.swarmsim.simulator.engine.dockerd.NodeFilter;
import dev.swarmsim.simulator.engine.json.NodeJson;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code /nodes}. */
final class NodeOperations {

  private NodeOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/nodes", NodeOperations::list)
        .add("POST", "/nodes/{}/update", NodeOperations::update)
        .add("GET", "/nodes/{}", NodeOperations::inspect)
        .add("DELETE", "/nodes/{}", NodeOperations::remove);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new NodeFilter(call.filters());
    return call.await(daemon ->
        daemon.nodes().list(filter).thenApply(nodes -> json(call, daemon.certificates(), nodes)));
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return find(call)
        .thenCompose(node -> call.ask(daemon -> Responses.ok(daemon.certificates().json(node))));
  }

  private static CompletableFuture<HttpResponse> update(EngineCall call) {
    NodeSpec spec = NodeJson.readSpec(call.body());
    long version = call.objectVersion("node");
    return find(call)
        .thenCompose(node -> call.await(daemon -> daemon.nodes().update(node, version, spec)))
        .thenApply(_ -> Responses.done());
  }

  private static CompletableFuture<HttpResponse> remove(EngineCall call) {
    boolean force = call.request().flag("force");
    return call.await(daemon -> daemon.nodes().remove(call.argument(), force))
        .thenApply(_ -> Responses.done());
  }

  private static CompletableFuture<Node> find(EngineCall call) {
    return call.await(daemon -> daemon.nodes().find(call.argument()));
  }

  /** During a rotation the JSON depends on more than the node, so it cannot be cached. */
  private static HttpResponse json(
      EngineCall call, NodeCertificates certificates, List<Node> nodes) {
    return certificates.rotating()
        ? Responses.ok(nodes.stream().map(certificates::json).toList())
        : call.renderings().list(nodes, certificates::json);
  }
}
