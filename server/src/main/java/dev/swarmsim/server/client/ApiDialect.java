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

  /** Returns whether the response to a read has at least one object. */
  boolean hasFound(HttpResponse response);

  /** Returns the error of a server that cannot complete a read in time. */
  HttpResponse failure(HttpRequest read);

  /** Returns whether a cache of any age may serve a list. */
  default boolean canBeStale(HttpRequest list) {
    return false;
  }

  /** Returns the request for what a cache at an earlier revision gives a list that can be stale. */
  default HttpRequest asOf(HttpRequest list, long revision) {
    return list;
  }
}
