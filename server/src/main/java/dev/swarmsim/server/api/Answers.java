package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.json.Json;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** What operations answer with. */
final class Answers {
  private Answers() {}

  /** 200 with a tree of JSON. */
  static HttpResponse ok(Object tree) {
    return HttpResponse.json(200, Json.compact(tree));
  }

  /** 201 with the id of what was made. */
  static HttpResponse created(String id) {
    return HttpResponse.json(201, Json.compact(Map.of("ID", id)));
  }

  /**
   * Lets something go its way. If it fails, the world itself has failed, and says so to the next
   * request.
   */
  static void letGo(CompletableFuture<?> unused) {
    // Nobody waits for it.
  }

  /** 200 with nothing. */
  static HttpResponse done() {
    return HttpResponse.empty(200);
  }

  /** 204. */
  static HttpResponse gone() {
    return HttpResponse.empty(204);
  }

  /** A refusal in the Engine's form. */
  static HttpResponse refusal(int status, String message) {
    return HttpResponse.json(status, Json.compact(Map.of("message", message)));
  }
}
