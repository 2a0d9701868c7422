package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.session.RegistryCredentials;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.dockerd.ImageBackend;
import dev.swarmsim.simulator.engine.dockerd.ImageFilter;
import dev.swarmsim.simulator.engine.json.ImageJson;
import java.util.List;
import java.util.Map;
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
        .add("POST", "/images/{}/push", ImageOperations::push)
        .add("POST", "/auth", ImageOperations::login)
        .add("DELETE", "/images/{}", ImageOperations::remove)
        .add("GET", "/distribution/{}/json", ImageOperations::distribution);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new ImageFilter(call.filters());
    return call.ask(daemon ->
        Responses.ok(
            daemon.images().list(filter, call.request().flag("all")).stream()
                .map(ImageJson::listed)
                .toList()));
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.ask(
        daemon -> Responses.ok(ImageJson.inspected(daemon.images().local(call.argument()))));
  }

  private static CompletableFuture<HttpResponse> history(EngineCall call) {
    return call.ask(daemon ->
        Responses.ok(
            daemon.images().history(call.argument()).stream()
                .map(row -> ImageJson.history(row.id(), row.tags(), row.entry(), row.sizeBytes()))
                .toList()));
  }

  private static CompletableFuture<HttpResponse> tag(EngineCall call) {
    return call.ask(daemon -> {
      daemon.images().tag(call.argument(), call.withTag(call.parameter("repo")));
      return HttpResponse.empty(CREATED);
    });
  }

  private static CompletableFuture<HttpResponse> remove(EngineCall call) {
    return call.node()
        .ask(engine ->
            Responses.ok(
                engine.images().remove(call.argument(), call.request().flag("force")).stream()
                    .map(ImageOperations::removal)
                    .toList()));
  }

  private static Map<String, Object> removal(EngineImages.Removal removal) {
    return Map.of(removal.what(), removal.name());
  }

  private static CompletableFuture<HttpResponse> prune(EngineCall call) {
    return call.ask(daemon -> {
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

  /** BuildKit's cache is always empty. That of the classic builder consists of images. */
  private static CompletableFuture<HttpResponse> pruneBuilds(EngineCall call) {
    return call.node()
        .ask(_ ->
            Responses.ok(
                new JsonObject().put("CachesDeleted", null).put("SpaceReclaimed", 0).build()));
  }

  private static CompletableFuture<HttpResponse> distribution(EngineCall call) {
    return call.await(daemon ->
            daemon
                .images()
                .digest(call.argument(), call.login())
                .thenApply(digest ->
                    ImageJson.distribution(digest, daemon.images().platforms(call.argument()))))
        .thenApply(Responses::ok);
  }

  private static CompletableFuture<HttpResponse> search(EngineCall call) {
    String term = call.request().parameter("term").orElse("");
    return call.await(daemon -> daemon.images().search(term, call.filters()))
        .thenApply(
            all -> all.stream().map(one -> ImageJson.found(one.name(), one.official())).toList())
        .thenApply(Responses::ok);
  }

  // ---- Registries

  private static CompletableFuture<HttpResponse> pull(EngineCall call) {
    if (!call.parameter("fromSrc").isEmpty()) {
      return ArchiveOperations.importFiles(call);
    }
    return call.ask(
            daemon -> daemon.images().pull(call.withTag(call.parameter("fromImage")), call.login()))
        .thenCompose(pull -> pull.accepted().thenApply(_ -> ProgressStream.of(call, pull::report)));
  }

  private static CompletableFuture<HttpResponse> push(EngineCall call) {
    String name = call.withTag(call.argument());
    ImageBackend.requireValid(name);
    return call.ask(daemon ->
        ProgressStream.of(call, stream -> daemon.images().push(name, call.login(), stream)));
  }

  private static CompletableFuture<HttpResponse> login(EngineCall call) {
    return call.await(daemon -> daemon.images().login(RegistryCredentials.forLogin(call.request())))
        .thenApply(_ ->
            Responses.ok(
                new JsonObject()
                    .put("IdentityToken", "")
                    .put("Status", "Login Succeeded")
                    .build()));
  }
}
