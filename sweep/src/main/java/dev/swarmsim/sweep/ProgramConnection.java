package dev.swarmsim.sweep;

import dev.swarmsim.server.client.OpenStream;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.concurrent.CompletableFuture;

/** The requests of one start of the program. Thread-safe. */
final class ProgramConnection implements HttpHandler {
  private final SweptCluster cluster;
  private final ProgramTraffic traffic;
  private final Resumption resumption;
  private final CompletableFuture<HttpResponse> hungUp = new CompletableFuture<>();
  private volatile boolean used;
  private volatile boolean dead;

  ProgramConnection(SweptCluster cluster, ProgramTraffic traffic, Resumption resumption) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.resumption = resumption;
  }

  Resumption resumption() {
    return resumption;
  }

  boolean isUsed() {
    return used;
  }

  /**
   * Returns whether the program counts as killed. None of its requests arrives or fails any more.
   */
  boolean isDead() {
    return dead;
  }

  void close() {
    dead = true;
  }

  /** Fails the requests that wait, and all later ones. */
  void hangUp() {
    hungUp.complete(HttpResponse.hangUp());
    cluster.network().streams().forEach(OpenStream::abort);
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    used = true;
    return cluster
        .live()
        .enterAsync(stage -> dead ? never() : traffic.forward(stage, request, this))
        .thenCompose(response -> dead ? never() : CompletableFuture.completedFuture(response))
        .applyToEither(hungUp, response -> response);
  }

  private static CompletableFuture<HttpResponse> never() {
    return new CompletableFuture<>();
  }
}
