package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.dockerd.ContainerFilter;
import dev.swarmsim.simulator.json.ContainerJson;
import java.util.concurrent.CompletableFuture;

/** Lists and inspects containers, both task containers and standalone ones. */
final class ContainerOperations {

  private ContainerOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/containers/json", ContainerOperations::list)
        .add("GET", "/containers/{}/json", ContainerOperations::inspect);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new ContainerFilter(call.filters());
    boolean all = call.request().flag("all");
    return call.node()
        .world()
        .submit(
            stage ->
                Answers.ok(
                    call.node().daemon(stage).containers().list(filter, all, limit(call)).stream()
                        .map(container -> ContainerJson.listed(container, stage.nowNanos()))
                        .toList()));
  }

  /** Returns the {@code limit} parameter; 0 for no limit. */
  private static int limit(EngineCall call) {
    return call.request()
        .parameter("limit")
        .filter(text -> text.matches("\\d{1,9}"))
        .map(Integer::valueOf)
        .orElse(0);
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.ask(
        daemon -> Answers.ok(ContainerJson.inspected(daemon.containers().find(call.argument()))));
  }
}
