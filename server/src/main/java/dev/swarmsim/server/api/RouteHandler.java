package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import java.util.concurrent.CompletableFuture;

/** What one path and method do. */
@FunctionalInterface
interface RouteHandler {
  /**
   * Does it.
   *
   * @throws ApiException if the request is refused at once
   */
  CompletableFuture<HttpResponse> call(EngineCall call);
}
