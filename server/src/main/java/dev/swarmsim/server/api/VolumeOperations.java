package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import dev.swarmsim.simulator.engine.dockerd.VolumeFilter;
import dev.swarmsim.simulator.engine.json.VolumeJson;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** {@code /volumes}. */
final class VolumeOperations {

  private VolumeOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/volumes", VolumeOperations::list)
        .add("POST", "/volumes/create", VolumeOperations::create)
        .add("POST", "/volumes/prune", VolumeOperations::prune)
        .add("GET", "/volumes/{}", VolumeOperations::inspect)
        .add("DELETE", "/volumes/{}", VolumeOperations::remove);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new VolumeFilter(call.filters());
    return call.ask(daemon -> daemon.volumes().list(filter).stream().map(VolumeJson::of).toList())
        .thenApply(all ->
            Responses.ok(new JsonObject().put("Volumes", all).put("Warnings", null).build()));
  }

  private static CompletableFuture<HttpResponse> create(EngineCall call) {
    VolumeJson.Request request = VolumeJson.readCreate(call.body());
    return call.node()
        .ask(engine ->
            engine
                .volumes()
                .create(request.name(), request.driver(), request.labels(), request.options()))
        .thenApply(volume -> HttpResponse.json(201, Json.escaped(VolumeJson.of(volume))));
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.node()
        .ask(engine -> Responses.ok(VolumeJson.of(engine.volumes().find(call.argument()))));
  }

  private static CompletableFuture<HttpResponse> remove(EngineCall call) {
    return call.node()
        .ask(engine -> {
          engine.volumes().remove(call.argument(), call.request().flag("force"));
          return Responses.noContent();
        });
  }

  /** Since API 1.42, prunes only anonymous volumes unless {@code all} is set. */
  private static CompletableFuture<HttpResponse> prune(EngineCall call) {
    Filters filters =
        call.version().atLeast(42) ? call.filters() : call.filters().with("all", "true");
    return call.ask(daemon -> {
      LongSupplier reclaimed = daemon.diskUsage().trackReclaimed();
      List<String> names = daemon.volumes().prune(filters);
      return Responses.ok(
          new JsonObject()
              .put("VolumesDeleted", names)
              .put("SpaceReclaimed", reclaimed.getAsLong())
              .build());
    });
  }
}
