package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Creates the common HTTP responses of the Engine API. */
final class Responses {
  private Responses() {}

  /** Returns 200 with a JSON tree. */
  static HttpResponse ok(Object tree) {
    return HttpResponse.json(200, Json.compact(tree));
  }

  /** Returns 201 with the id of the new object. */
  static HttpResponse created(String id) {
    return HttpResponse.json(201, Json.compact(Map.of("ID", id)));
  }

  /** Ignores a future. It can fail only if the simulation fails, which the next request reports. */
  static void ignore(CompletableFuture<?> unused) {
    // The result is not needed.
  }

  /** Returns 200 with an empty body. */
  static HttpResponse done() {
    return HttpResponse.empty(200);
  }

  /** Returns 204 No Content. */
  static HttpResponse noContent() {
    return HttpResponse.empty(204);
  }

  /** Returns an error response in Docker's format. */
  static HttpResponse error(int status, String message) {
    return HttpResponse.json(status, Json.compact(Map.of("message", message)));
  }
}
