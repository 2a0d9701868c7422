package dev.swarmsim.server.client;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The connections between real clients and the nodes of a served cluster, with their faults.
 * Thread-safe.
 */
public final class ClientNetwork {

  private static final int MAX_ARMED_CHARS = 1 << 20;

  /** A fault that waits for its request. */
  private record Armed(ClientFault fault, RequestPattern requests) {}

  /** Receives what happens to one request, on any thread. */
  public interface Listener {
    Listener NONE = new Listener() {};

    /** Called once its fault has had its effect. */
    default void fired() {}

    /** Called before the client receives anything of a streamed response. */
    default void opened(OpenStream stream) {}
  }

  private final QuorumOutage outage;
  private final int managers;
  private final List<Armed> armed = new ArrayList<>();
  private final Set<OpenStream> streams = new LinkedHashSet<>();

  /** The paths of expired watches; never iterated. */
  private final Set<String> expired = new HashSet<>();

  /**
   * @param managers the number of managers with which the cluster began
   */
  public ClientNetwork(QuorumOutage outage, int managers) {
    this.outage = outage;
    this.managers = managers;
  }

  /**
   * Injects a fault into the next matching request, or into the matching open streams.
   *
   * @param requests a method and the end of a path
   * @return why it can have no effect; empty if it is injected
   * @throws IllegalArgumentException if {@code requests} is malformed
   */
  public Optional<String> inject(ClientFault fault, String requests) {
    RequestPattern pattern = RequestPattern.of(requests);
    if (!fault.hitsStreams()) {
      return arm(new Armed(fault, pattern));
    }
    List<OpenStream> all = streams();
    List<OpenStream> matching =
        all.stream().filter(stream -> pattern.includes(stream.request())).toList();
    if (matching.isEmpty()) {
      return Optional.of(
          "no stream of \"%s\" is open; these are: %s"
              .formatted(
                  requests,
                  all.stream().map(stream -> RequestPattern.line(stream.request())).toList()));
    } else if (fault == ClientFault.EXPIRE_WATCH
        && !matching.stream().allMatch(OpenStream::canExpire)) {
      return Optional.of(
          "only a watch of Kubernetes has a version that can expire; break this stream instead");
    }
    matching.forEach(stream -> inject(fault, stream));
    return Optional.empty();
  }

  private synchronized Optional<String> arm(Armed next) {
    if (next.fault().takesQuorum() && managers < 2) {
      return Optional.of("a single manager cannot be separated from others; crash it instead");
    } else if (unused().stream().mapToInt(String::length).sum() > MAX_ARMED_CHARS) {
      return Optional.of("too many faults already wait for their requests");
    }
    armed.add(next);
    return Optional.empty();
  }

  /** Injects a fault into one stream. */
  public void inject(ClientFault fault, OpenStream stream) {
    switch (fault) {
      case BREAK_WATCH -> stream.abort();
      case LAG_WATCH -> stream.stall();
      case RESUME_WATCH -> stream.resume();
      case EXPIRE_WATCH -> {
        synchronized (this) {
          expired.add(stream.request().path());
        }
        stream.cut(HttpResponse.BodyWriter::end);
      }
      default -> throw new IllegalArgumentException(fault + " hits no streams");
    }
  }

  /** Returns the open streams. */
  public synchronized List<OpenStream> streams() {
    return List.copyOf(streams);
  }

  /** Returns the patterns of the faults that no request has met. */
  public synchronized List<String> unused() {
    return armed.stream().map(waiting -> waiting.requests().text()).toList();
  }

  /** Returns a handler that passes requests to a node through the injected faults. */
  public HttpHandler before(HttpHandler node, ApiDialect api) {
    return request -> send(request, node, api, take(request, api), Listener.NONE);
  }

  private synchronized Optional<ClientFault> take(HttpRequest request, ApiDialect api) {
    Optional<Armed> first =
        armed.stream()
            .filter(waiting -> waiting.requests().includes(request))
            .filter(waiting -> waiting.fault() != ClientFault.CONFLICT || api.canConflict(request))
            .findFirst();
    first.ifPresent(armed::remove);
    return first.map(Armed::fault);
  }

  /** Passes one request to a node, with or without a fault. */
  public CompletableFuture<HttpResponse> send(
      HttpRequest request,
      HttpHandler node,
      ApiDialect api,
      Optional<ClientFault> fault,
      Listener listener) {
    Supplier<CompletableFuture<HttpResponse>> deliver =
        () ->
            rejection(request, api)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() ->
                    node.handle(request)
                        .thenApply(response -> tapped(request, response, api, listener)));
    if (fault.isEmpty()) {
      return deliver.get();
    }

    return switch (fault.get()) {
      case LOSE_REQUEST -> {
        listener.fired();
        yield CompletableFuture.completedFuture(HttpResponse.hangUp());
      }
      case LOSE_RESPONSE ->
          node.handle(request).thenRun(listener::fired).thenApply(_ -> HttpResponse.hangUp());
      case WITHHOLD_RESPONSE ->
          node.handle(request).thenRun(listener::fired).thenCompose(_ -> new CompletableFuture<>());
      case CONFLICT ->
          api.touch(request, node)
              .thenComposeAsync(_ -> deliver.get(), ApiDialect.AFTERWARDS)
              .thenApply(firedIf(api::isConflict, listener));
      case LOSE_QUORUM, NO_QUORUM ->
          (fault.get() == ClientFault.LOSE_QUORUM
                  ? outage.blockAcknowledgements()
                  : outage.removeLeader())
              .thenApply(firedIf(Boolean::booleanValue, listener))
              .thenCompose(_ -> deliver.get());
      default -> throw new IllegalArgumentException(fault.get() + " hits only streams");
    };
  }

  private static <T> UnaryOperator<T> firedIf(Predicate<T> effect, Listener listener) {
    return result -> {
      if (effect.test(result)) {
        listener.fired();
      }
      return result;
    };
  }

  /**
   * Returns the error for resuming an expired watch. Any other read of its objects gives the client
   * a new version.
   */
  private synchronized Optional<HttpResponse> rejection(HttpRequest request, ApiDialect api) {
    if (!request.method().equals("GET") || !expired.contains(request.path())) {
      return Optional.empty();
    }
    Optional<HttpResponse> error = api.expired(request);
    if (error.isEmpty()) {
      expired.remove(request.path());
    }
    return error;
  }

  /** A stream counts as open before its client can know of it. */
  private HttpResponse tapped(
      HttpRequest request, HttpResponse response, ApiDialect api, Listener listener) {
    if (!(response instanceof HttpResponse.Streamed streamed)) {
      return response;
    }
    var stream = new OpenStream(request, api.canExpire(request));
    synchronized (this) {
      streams.add(stream);
    }
    listener.opened(stream);
    // A client that has left meanwhile is never connected.
    var _ =
        stream
            .client()
            .copy()
            .orTimeout(1, TimeUnit.MINUTES)
            .whenComplete((client, gone) -> {
              if (gone == null) {
                client.onClose(() -> forget(stream));
              } else {
                forget(stream);
              }
            });
    return new HttpResponse.Streamed(
        streamed.status(),
        streamed.contentType(),
        streamed.headers(),
        client -> {
          stream.client().complete(client);
          streamed.source().accept(stream);
        });
  }

  private synchronized void forget(OpenStream stream) {
    streams.remove(stream);
  }
}
