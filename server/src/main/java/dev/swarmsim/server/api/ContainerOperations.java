package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.dockerd.ContainerFilter;
import dev.swarmsim.simulator.engine.dockerd.DiskUsage;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        .enter(stage -> {
          Dockerd daemon = call.node().daemon(stage);
          Map<String, List<String>> linkNames = daemon.containers().linkNames();
          var listed = new ArrayList<Object>();
          for (Container container : daemon.containers().list(filter, all, limit(call))) {
            Map<String, Object> json =
                call.request().flag("size")
                    ? listedWithSize(container, daemon, stage.nowNanos())
                    : ContainerJson.listed(
                        container, daemon.containers().image(container), stage.nowNanos());
            var names = new ArrayList<>(List.of("/" + container.name()));
            names.addAll(linkNames.getOrDefault(container.name(), List.of()));
            json.put("Names", names);
            listed.add(json);
          }
          return Responses.ok(listed);
        });
  }

  /** Returns the summary of a container with its sizes. A list omits a size of 0. */
  static Map<String, Object> listedWithSize(Container container, Dockerd daemon, long nowNanos) {
    Map<String, Object> json =
        ContainerJson.listed(container, daemon.containers().image(container), nowNanos);
    addSize(json, container, daemon.diskUsage());
    json.remove("SizeRw", 0L);
    return json;
  }

  private static void addSize(Map<String, Object> json, Container container, DiskUsage usage) {
    json.put("SizeRw", usage.writtenBytes(container));
    json.put("SizeRootFs", usage.virtualBytes(container));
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
    return call.ask(daemon -> {
      Container container = daemon.containers().find(call.argument());
      Map<String, Object> json = daemon.containers().inspect(container.id());
      if (call.request().flag("size")) {
        addSize(json, container, daemon.diskUsage());
      }
      if (call.version().atLeast(44) && !call.version().atLeast(45)) {
        ContainerJson.addOwnAliases(json);
      }
      return Responses.ok(json);
    });
  }
}
