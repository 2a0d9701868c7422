package dev.swarmsim.server.client;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The parts of client faults that differ between the Engine API and the Kubernetes API. */
public interface ApiDialect {
  /**
   * Sends a request that follows a response. That completes inside an event of the world, where no
   * request may enter. The common pool will not do, since a user's test may block it.
   */
  Executor AFTERWARDS = task -> Thread.ofPlatform().daemon().start(task);

  /** Returns whether the server rejects this write if another client has changed its object. */
  boolean canConflict(HttpRequest write);

  /** Gives the object of a write a new version with the same content, as another client would. */
  CompletableFuture<?> touch(HttpRequest write, HttpHandler node);

  /** Returns whether a response rejects an outdated version. */
  boolean isConflict(HttpResponse response);

  /** Returns whether a stream is a watch whose version can expire. */
  default boolean canExpire(HttpRequest stream) {
    return false;
  }

  /**
   * Returns the error for a request that resumes an expired watch; empty if it reads the present
   * state.
   */
  default Optional<HttpResponse> expired(HttpRequest read) {
    return Optional.empty();
  }
}
