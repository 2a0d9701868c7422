package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import java.util.concurrent.CompletableFuture;

/** Handles one method and path. */
@FunctionalInterface
interface RouteHandler {
  /**
   * Handles a call.
   *
   * @throws ApiException if the request is rejected immediately
   */
  CompletableFuture<HttpResponse> call(EngineCall call);
}
