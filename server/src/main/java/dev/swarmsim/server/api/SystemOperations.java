package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.dockerd.DiskUsage;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.dockerd.SystemBackend;
import dev.swarmsim.simulator.engine.json.ImageJson;
import dev.swarmsim.simulator.engine.json.VolumeJson;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code /_ping}, {@code /version}, {@code /info}, {@code /system/df}. */
final class SystemOperations {
  private static final String PLAIN = "text/plain; charset=utf-8";

  private SystemOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/_ping", SystemOperations::ping)
        .add("HEAD", "/_ping", SystemOperations::ping)
        .add("GET", "/version", SystemOperations::version)
        .add("GET", "/info", SystemOperations::info)
        .add("GET", "/system/df", SystemOperations::diskUsage);
  }

  private static CompletableFuture<HttpResponse> ping(EngineCall call) {
    return call.node()
        .ask(engine ->
            new HttpResponse.Complete(
                200,
                PLAIN,
                Map.of(
                    "Builder-Version", "1",
                    "Swarm", swarmHeader(engine.info()),
                    "Cache-Control", "no-cache, no-store, must-revalidate",
                    "Pragma", "no-cache"),
                "OK"));
  }

  /** Returns the value of the Swarm header (API 1.42). */
  private static String swarmHeader(EngineInfo info) {
    return info.state().equals("active")
        ? info.manager() ? "active/manager" : "active/worker"
        : info.state();
  }

  private static CompletableFuture<HttpResponse> version(EngineCall call) {
    return call.node()
        .ask(engine -> {
          EngineInfo info = engine.info();
          String arch = SystemBackend.architecture(info);
          Map<String, Object> details =
              new JsonObject()
                  .put("ApiVersion", ApiVersion.NEWEST.toString())
                  .put("Arch", arch)
                  .put("Experimental", "false")
                  .put("MinAPIVersion", ApiVersion.OLDEST.toString())
                  .put("Os", "linux")
                  .build();
          return Responses.ok(
              new JsonObject()
                  .put("Platform", Map.of("Name", "swarmsim"))
                  .put(
                      "Components",
                      List.of(
                          new JsonObject()
                              .put("Name", "Engine")
                              .put("Version", info.serverVersion())
                              .put("Details", details)
                              .build()))
                  .put("Version", info.serverVersion())
                  .put("ApiVersion", ApiVersion.NEWEST.toString())
                  .put("MinAPIVersion", ApiVersion.OLDEST.toString())
                  .put("GitCommit", "")
                  .put("GoVersion", "")
                  .put("Os", "linux")
                  .put("Arch", arch)
                  .put("KernelVersion", "")
                  .put("BuildTime", "")
                  .build());
        });
  }

  private static CompletableFuture<HttpResponse> info(EngineCall call) {
    return call.node()
        .world()
        .enter(stage -> Responses.ok(call.node().daemon(stage).system().info()));
  }

  private static CompletableFuture<HttpResponse> diskUsage(EngineCall call) {
    return call.node()
        .world()
        .enter(stage -> {
          Engine engine = call.node().engine(stage);
          Dockerd daemon = call.node().daemon(stage);
          DiskUsage usage = daemon.diskUsage();
          List<Container> containers = daemon.containers().all();
          long now = stage.nowNanos();
          return Responses.ok(
              new JsonObject()
                  .put("LayersSize", usage.layerBytes(_ -> true))
                  .put(
                      "Images",
                      usage.images().stream()
                          .map(image -> ImageJson.used(image, usage.sharedBytes(image)))
                          .toList())
                  .put(
                      "Containers",
                      containers.stream()
                          .map(c -> ContainerOperations.listedWithSize(c, daemon, now))
                          .toList())
                  .put(
                      "Volumes",
                      engine.volumes().list().stream()
                          .map(volume -> VolumeJson.used(volume, usage.volumeBytes(volume)))
                          .toList())
                  .put("BuildCache", List.of())
                  .build());
        });
  }
}
