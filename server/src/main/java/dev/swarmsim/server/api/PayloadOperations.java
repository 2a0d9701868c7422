package dev.swarmsim.server.api;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.dockerd.PayloadBackend;
import dev.swarmsim.simulator.engine.dockerd.PayloadFilter;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.SecretJson;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** {@code /secrets} and {@code /configs}, which have the same operations. */
record PayloadOperations<T, S>(
    String kind,
    Function<Dockerd, PayloadBackend<T, S>> backend,
    Function<Object, S> readSpec,
    Function<T, Map<String, Object>> toJson) {
  static void addTo(Routes routes) {
    new PayloadOperations<Secret, SecretSpec>(
            "secret", Dockerd::secrets, SecretJson::readSpec, SecretJson::of)
        .add(routes, "/secrets");
    new PayloadOperations<Config, ConfigSpec>(
            "config", Dockerd::configs, ConfigJson::readSpec, ConfigJson::of)
        .add(routes, "/configs");
  }

  private void add(Routes routes, String path) {
    routes
        .add("GET", path, this::list)
        .add("POST", path + "/create", this::create)
        .add("POST", path + "/{}/update", this::update)
        .add("GET", path + "/{}", this::inspect)
        .add("DELETE", path + "/{}", this::remove);
  }

  private CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new PayloadFilter(call.filters());
    return call.await(daemon -> backend.apply(daemon).list(filter))
        .thenApply(all -> Responses.ok(all.stream().map(toJson).toList()));
  }

  private CompletableFuture<HttpResponse> create(EngineCall call) {
    S spec = readSpec.apply(call.body());
    return call.await(daemon -> backend.apply(daemon).create(spec)).thenApply(Responses::created);
  }

  private CompletableFuture<T> find(EngineCall call) {
    return call.await(daemon -> backend.apply(daemon).find(call.argument()));
  }

  private CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return find(call).thenApply(toJson).thenApply(Responses::ok);
  }

  private CompletableFuture<HttpResponse> update(EngineCall call) {
    S spec = readSpec.apply(call.body());
    long version = call.objectVersion(kind);
    return find(call)
        .thenCompose(
            found -> call.await(daemon -> backend.apply(daemon).update(found, version, spec)))
        .thenApply(_ -> Responses.done());
  }

  private CompletableFuture<HttpResponse> remove(EngineCall call) {
    return call.await(daemon -> backend.apply(daemon).remove(call.argument()))
        .thenApply(_ -> Responses.noContent());
  }
}
