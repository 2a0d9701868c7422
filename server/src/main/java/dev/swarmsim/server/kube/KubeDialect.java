package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.apiserver.WatchCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.client.ApiDialect;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Conflicts, expired watches, and failed and stale reads of the Kubernetes API. */
public final class KubeDialect implements ApiDialect {
  @Override
  public boolean canConflict(HttpRequest write) {
    if (!write.method().matches("PUT|PATCH|DELETE")) {
      return false;
    }
    return switch (body(write)) {
      case Tree object ->
          !(object.text("metadata.resourceVersion") + object.text("preconditions.resourceVersion"))
              .isEmpty();
      case List<?> operations ->
          operations.stream()
              .anyMatch(one ->
                  one instanceof Tree operation
                      && operation.text("path").equals("/metadata/resourceVersion")
                      && operation.text("op").matches("add|replace|test"));
      default -> false;
    };
  }

  /** Returns the body of a request, or an empty tree if the server will reject it. */
  static Object body(HttpRequest write) {
    try {
      return Objects.requireNonNullElse(RequestBodies.parse(write), Tree.EMPTY);
    } catch (ApiError malformed) {
      return Tree.EMPTY;
    }
  }

  /**
   * Adds a label and removes it again, because a write that changes nothing gets no new version.
   */
  @Override
  public CompletableFuture<?> touch(HttpRequest write, HttpHandler node) {
    String path = ResourcePath.withoutSubresource(write.path());
    return node.handle(label(path, "\"true\""))
        .thenComposeAsync(_ -> node.handle(label(path, "null")), AFTERWARDS);
  }

  private static HttpRequest label(String path, String json) {
    return mergePatch(
        path, "{\"metadata\":{\"labels\":{\"swarmsim-conflict\":%s}}}".formatted(json));
  }

  /** Returns another client's patch. */
  static HttpRequest mergePatch(String path, String json) {
    return new HttpRequest(
        "PATCH",
        path,
        Map.of(),
        Map.of("content-type", "application/merge-patch+json", "user-agent", "another-client"),
        json);
  }

  /** A JSON patch that tests the version fails with 422. */
  @Override
  public boolean isConflict(HttpResponse response) {
    return response.status() == 409 || response.status() == 422;
  }

  @Override
  public boolean canExpire(HttpRequest stream) {
    return stream.flag("watch");
  }

  @Override
  public Optional<HttpResponse> expired(HttpRequest read) {
    String version = read.parameter("resourceVersion").orElse("");
    if (!read.flag("watch")
        || read.flag("sendInitialEvents")
        || !version.matches("[1-9][0-9]{0,14}")) {
      return Optional.empty();
    }
    long after = Long.parseLong(version);
    return Optional.of(
        WatchStream.response(
            read,
            writer -> {
              writer.write(
                  WatchLines.line(
                      "ERROR", WatchCache.tooOld(after, after + 1).result().body().toString()));
              writer.end();
            }));
  }

  @Override
  public boolean hasFound(HttpResponse response) {
    return response.status() == 200
        && !(response instanceof HttpResponse.Complete whole && whole.body().endsWith("[]}\n"));
  }

  /** A read from the cache does not reach etcd, but can time out in an overloaded server. */
  @Override
  public HttpResponse failure(HttpRequest read) {
    return ResponseFormat.json(
        read.parameter("resourceVersion").isPresent()
            ? ApiServer.timeout()
            : new ApiError(500, "", ApiServer.STORE_TIMEOUT).result());
  }

  /** Version 0 means "any". Without a version, a read is consistent. */
  @Override
  public boolean canBeStale(HttpRequest list) {
    return list.parameter("resourceVersion").orElse("").equals("0") && !list.flag("continue");
  }

  @Override
  public HttpRequest asOf(HttpRequest list, long revision) {
    var query = new TreeMap<>(list.query());
    query.put("resourceVersion", List.of(Long.toString(revision)));
    query.put("resourceVersionMatch", List.of("Exact"));
    // A list of any version has no pages.
    query.remove("limit");
    return new HttpRequest(list.method(), list.path(), query, list.headers(), list.body());
  }
}
