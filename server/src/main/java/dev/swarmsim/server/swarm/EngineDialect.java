package dev.swarmsim.server.swarm;

import dev.swarmsim.server.client.ApiDialect;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Conflicts and failed reads of the Engine API. Its streams have no versions. */
public final class EngineDialect implements ApiDialect {
  private static final String UPDATE = "/update";

  /** A rollback is left out: after another client's update, it would mean another spec. */
  @Override
  public boolean canConflict(HttpRequest write) {
    return write.path().endsWith(UPDATE)
        && write.parameter("version").isPresent()
        && !write.parameter("rollback").orElse("").equals("previous");
  }

  /** SwarmKit gives each update a new version, even one with the same spec. */
  @Override
  public CompletableFuture<?> touch(HttpRequest write, HttpHandler node) {
    String path = write.path().substring(0, write.path().length() - UPDATE.length());
    return node.handle(new HttpRequest("GET", path, Map.of(), Map.of(), ""))
        .thenComposeAsync(
            response -> {
              if (!(response instanceof HttpResponse.Complete found) || found.status() != 200) {
                return CompletableFuture.completedFuture(response);
              }
              JsonView object = JsonView.of(Json.parse(found.body()));
              return node.handle(
                  new HttpRequest(
                      "POST",
                      write.path(),
                      Map.of(
                          "version",
                          List.of(Long.toString(object.object("Version").number("Index")))),
                      Map.of("content-type", "application/json"),
                      Json.compact(object.object("Spec").fields())));
            },
            AFTERWARDS);
  }

  @Override
  public boolean isConflict(HttpResponse response) {
    return response instanceof HttpResponse.Complete whole
        && whole.body().contains("update out of sequence");
  }

  @Override
  public boolean hasFound(HttpResponse response) {
    return response.status() == 200
        && !(response instanceof HttpResponse.Complete whole && whole.body().startsWith("[]"));
  }

  @Override
  public HttpResponse failure(HttpRequest read) {
    return HttpResponse.json(500, Json.compact(Map.of("message", "context deadline exceeded")));
  }
}
