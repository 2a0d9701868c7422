package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.dockerd.ImageFilter;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.json.ImageJson;
import dev.swarmsim.simulator.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** {@code /images} and {@code /distribution}: local images and the registry. */
final class ImageOperations {
  private static final int CREATED = 201;

  private ImageOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/images/json", ImageOperations::list)
        .add("GET", "/images/search", ImageOperations::search)
        .add("POST", "/images/create", ImageOperations::pull)
        .add("POST", "/images/prune", ImageOperations::prune)
        .add("POST", "/build/prune", ImageOperations::pruneBuilds)
        .add("GET", "/images/{}/json", ImageOperations::inspect)
        .add("GET", "/images/{}/history", ImageOperations::history)
        .add("POST", "/images/{}/tag", ImageOperations::tag)
        .add("DELETE", "/images/{}", ImageOperations::remove)
        .add("GET", "/distribution/{}/json", ImageOperations::distribution);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new ImageFilter(call.filters());
    return call.ask(
        daemon ->
            Responses.ok(daemon.images().list(filter).stream().map(ImageJson::listed).toList()));
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.ask(
        daemon -> Responses.ok(ImageJson.inspected(daemon.images().find(call.argument()))));
  }

  private static CompletableFuture<HttpResponse> history(EngineCall call) {
    return call.ask(
        daemon -> Responses.ok(List.of(ImageJson.layer(daemon.images().find(call.argument())))));
  }

  private static CompletableFuture<HttpResponse> tag(EngineCall call) {
    String repository = call.request().parameter("repo").orElse("");
    String tag = call.request().parameter("tag").filter(t -> !t.isEmpty()).orElse("latest");
    return call.node()
        .ask(
            engine -> {
              engine.images().tag(call.argument(), repository + ":" + tag);
              return HttpResponse.empty(CREATED);
            });
  }

  private static CompletableFuture<HttpResponse> remove(EngineCall call) {
    return call.node()
        .ask(
            engine ->
                Responses.ok(
                    engine.images().remove(call.argument(), call.request().flag("force")).stream()
                        .map(ImageOperations::removal)
                        .toList()));
  }

  private static Map<String, Object> removal(EngineImages.Removal removal) {
    return Map.of(removal.what(), removal.name());
  }

  private static CompletableFuture<HttpResponse> prune(EngineCall call) {
    return call.ask(
        daemon -> {
          LongSupplier reclaimed = daemon.diskUsage().trackReclaimed();
          List<Map<String, Object>> removed =
              daemon.images().prune(call.filters()).stream().map(ImageOperations::removal).toList();
          return Responses.ok(
              new JsonObject()
                  .put("ImagesDeleted", removed.isEmpty() ? null : removed)
                  .put("SpaceReclaimed", reclaimed.getAsLong())
                  .build());
        });
  }

  /** The build cache is always empty. */
  private static CompletableFuture<HttpResponse> pruneBuilds(EngineCall call) {
    return call.node()
        .ask(
            engine ->
                Responses.ok(
                    new JsonObject().put("CachesDeleted", null).put("SpaceReclaimed", 0).build()));
  }

  private static CompletableFuture<HttpResponse> distribution(EngineCall call) {
    return call.await(daemon -> daemon.images().digest(call.argument()))
        .thenApply(digest -> Responses.ok(ImageJson.distribution(digest)));
  }

  private static CompletableFuture<HttpResponse> search(EngineCall call) {
    String term = call.request().parameter("term").orElse("");
    return call.await(daemon -> daemon.images().search(term, call.filters()))
        .thenApply(
            all -> all.stream().map(one -> ImageJson.found(one.name(), one.official())).toList())
        .thenApply(Responses::ok);
  }

  // ---- Pulling

  private static CompletableFuture<HttpResponse> pull(EngineCall call) {
    Optional<String> from = call.request().parameter("fromImage").filter(name -> !name.isEmpty());
    if (from.isEmpty()) {
      throw ContainerRefusals.unsimulated(
          "import an image", "pull one by name; its content does not matter");
    }
    String tag = call.request().parameter("tag").orElse("");
    String name =
        tag.isEmpty() ? from.get() : from.get() + (tag.startsWith("sha256:") ? "@" : ":") + tag;
    return call.ask(daemon -> daemon.images().pull(name))
        .thenCompose(pull -> pull.accepted().thenApply(accepted -> PullProgress.of(pull)));
  }
}
