package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineContainers.Until;
import dev.swarmsim.simulator.engine.dockerd.ContainerBackend;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/** Lifecycle operations under {@code /containers}, from create to remove. */
final class ContainerLifecycleOperations {
  private static final int BAD_REQUEST = 400;
  private static final int NOT_MODIFIED = 304;

  private ContainerLifecycleOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("POST", "/containers/create", ContainerLifecycleOperations::create)
        .add("POST", "/containers/prune", ContainerLifecycleOperations::prune)
        .add("POST", "/containers/{}/start", ContainerLifecycleOperations::start)
        .add("POST", "/containers/{}/stop", ContainerLifecycleOperations::stop)
        .add(
            "POST",
            "/containers/{}/restart",
            done((call, engine) -> engine.lifecycle().restart(call.argument(), grace(call))))
        .add(
            "POST",
            "/containers/{}/kill",
            done((call, engine) ->
                engine
                    .lifecycle()
                    .kill(call.argument(), call.request().parameter("signal").orElse(""))))
        .add(
            "POST",
            "/containers/{}/pause",
            done((call, engine) -> engine.lifecycle().pause(call.argument(), true)))
        .add(
            "POST",
            "/containers/{}/unpause",
            done((call, engine) -> engine.lifecycle().pause(call.argument(), false)))
        .add("POST", "/containers/{}/rename", ContainerLifecycleOperations::rename)
        .add("POST", "/containers/{}/update", ContainerLifecycleOperations::update)
        .add("POST", "/containers/{}/wait", ContainerLifecycleOperations::await)
        .add(
            "DELETE",
            "/containers/{}",
            done((call, engine) ->
                call.request().flag("link")
                    ? engine.lifecycle().unlink(call.argument())
                    : engine
                        .lifecycle()
                        .remove(
                            call.argument(),
                            call.request().flag("force"),
                            call.request().flag("v"))));
  }

  /** Wraps an operation that responds with 204 on completion. */
  private static RouteHandler done(BiFunction<EngineCall, Engine, CompletableFuture<Void>> what) {
    return call ->
        call.node().await(engine -> what.apply(call, engine)).thenApply(_ -> Responses.noContent());
  }

  private static CompletableFuture<HttpResponse> create(EngineCall call) {
    String name = call.request().parameter("name").orElse("");
    Object body = ContainerCreateJson.ofVersion(call.body(), call.version()::atLeast);
    return call.await(daemon ->
            daemon
                .containers()
                .create(name, body)
                .thenApply(id ->
                    new JsonObject()
                        .put("Id", id)
                        .put("Warnings", daemon.containers().warnings(id))))
        .thenApply(created -> HttpResponse.json(201, Json.escaped(created.build())));
  }

  private static CompletableFuture<HttpResponse> start(EngineCall call) {
    return call.node()
        .await(engine -> engine.lifecycle().start(call.argument()))
        .thenApply(ContainerLifecycleOperations::changed);
  }

  private static CompletableFuture<HttpResponse> stop(EngineCall call) {
    return call.node()
        .await(engine -> engine.lifecycle().stop(call.argument(), grace(call)))
        .thenApply(ContainerLifecycleOperations::changed);
  }

  /** Returns 304 if the container was already in the requested state. */
  private static HttpResponse changed(boolean changed) {
    return changed ? Responses.noContent() : HttpResponse.empty(NOT_MODIFIED);
  }

  /** Parses the stop timeout, given in seconds; -1 waits indefinitely. */
  private static OptionalLong grace(EngineCall call) {
    Optional<String> text = call.request().parameter("t").filter(given -> !given.isEmpty());
    if (text.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(ContainerBackend.graceNanos(Integer.parseInt(text.get())));
    } catch (NumberFormatException malformed) {
      throw new ApiException(
          BAD_REQUEST, "strconv.Atoi: parsing \"%s\": invalid syntax".formatted(text.get()));
    }
  }

  private static CompletableFuture<HttpResponse> rename(EngineCall call) {
    String name = call.request().parameter("name").orElse("");
    return call.await(daemon -> daemon.containers().rename(call.argument(), name))
        .thenApply(_ -> Responses.noContent());
  }

  private static CompletableFuture<HttpResponse> update(EngineCall call) {
    if (!(call.body() instanceof Map<?, ?> body)) {
      throw new ApiException(BAD_REQUEST, "invalid JSON: expected an object");
    }
    return call.await(daemon -> daemon.containers().update(call.argument(), body))
        .thenApply(_ -> Responses.ok(new JsonObject().put("Warnings", null).build()));
  }

  private static CompletableFuture<HttpResponse> prune(EngineCall call) {
    return call.await(daemon -> {
      LongSupplier reclaimed = daemon.diskUsage().trackReclaimed();
      return daemon
          .containers()
          .prune(call.filters())
          .thenApply(ids ->
              Responses.ok(
                  new JsonObject()
                      .put("ContainersDeleted", ids.isEmpty() ? null : ids)
                      .put("SpaceReclaimed", reclaimed.getAsLong())
                      .build()));
    });
  }

  /**
   * Sends the response headers immediately: clients wait for them before they start the container.
   */
  private static CompletableFuture<HttpResponse> await(EngineCall call) {
    Until until =
        switch (call.request().parameter("condition").orElse("")) {
          case "", "not-running" -> Until.NOT_RUNNING;
          case "next-exit" -> Until.NEXT_EXIT;
          case "removed" -> Until.REMOVED;
          default ->
              throw new ApiException(
                  BAD_REQUEST,
                  "invalid condition: \"%s\""
                      .formatted(call.request().parameter("condition").get()));
        };
    return call.node()
        .ask(engine ->
            waiting(engine.lifecycle().end(engine.lifecycle().find(call.argument()).id(), until)));
  }

  private static HttpResponse waiting(CompletableFuture<Integer> end) {
    return new HttpResponse.Streamed(
        200,
        "application/json",
        outlet ->
            Responses.ignore(
                end.whenComplete((code, lost) -> {
                  var json =
                      new JsonObject()
                          .put("Error", lost == null ? null : Map.of("Message", words(lost)))
                          .put("StatusCode", lost == null ? code : -1);
                  outlet.write(
                      (Json.escaped(json.build()) + "\n").getBytes(StandardCharsets.UTF_8));
                  outlet.end();
                })));
  }

  private static String words(Throwable lost) {
    return String.valueOf(lost.getMessage());
  }
}
