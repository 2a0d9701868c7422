package dev.swarmsim.server.http;

import java.util.concurrent.CompletableFuture;

/** Handler for HTTP requests. */
@FunctionalInterface
public interface HttpHandler {
  /**
   * Handles a request. A failed future results in status 500.
   *
   * <p>Runs on an event loop that serves other connections too, so it must not block.
   */
  CompletableFuture<HttpResponse> handle(HttpRequest request);
}
