package dev.swarmsim.server.http;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Handler for HTTP requests. */
@FunctionalInterface
public interface HttpHandler {
  /**
   * Handles a request. A failed future results in status 500.
   *
   * <p>Runs on an event loop that serves other connections too, so it must not block.
   */
  CompletableFuture<HttpResponse> handle(HttpRequest request);

  /** Returns the handler for the requests of one TCP client. */
  default HttpHandler forClient(InetAddress client) {
    return this;
  }

  /** Returns a handler that depends on the client's address; a local caller counts as loopback. */
  static HttpHandler perClient(Function<InetAddress, HttpHandler> handlers) {
    return new HttpHandler() {
      @Override
      public HttpHandler forClient(InetAddress client) {
        return handlers.apply(client);
      }

      @Override
      public CompletableFuture<HttpResponse> handle(HttpRequest request) {
        return forClient(InetAddress.getLoopbackAddress()).handle(request);
      }
    };
  }
}
