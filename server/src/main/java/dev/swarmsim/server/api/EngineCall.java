package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.session.RegistryCredentials;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import dev.swarmsim.simulator.engine.json.JsonNulls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One call of the Engine API.
 *
 * @param version the API version of the request
 * @param argument the path parameter, such as a service id; empty if the route has none
 * @param node the node that received the request
 * @param renderings the node's cache of rendered objects
 */
record EngineCall(
    HttpRequest request,
    ApiVersion version,
    String argument,
    NodePort node,
    Renderings renderings) {
  private static final int BAD_REQUEST = 400;

  /**
   * Parses the body and drops null fields. Top-level field names are case-insensitive, as in Go:
   * some clients send them in lower case.
   */
  Object body() {
    if (request.body().isBlank()) {
      throw new ApiException(BAD_REQUEST, "EOF");
    }
    try {
      Object tree =
          JsonNulls.resolve(Objects.requireNonNullElse(Json.parse(request.body()), Map.of()));
      if (!(tree instanceof Map<?, ?> object)) {
        return tree;
      }
      var fields = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
      object.forEach((name, value) -> fields.put(name.toString(), value));
      return fields;
    } catch (JsonException malformed) {
      throw new ApiException(BAD_REQUEST, malformed.getMessage());
    }
  }

  /**
   * Returns the {@code version} parameter: the version of the object that the client last read.
   *
   * @param noun the kind of object, for error messages
   */
  long objectVersion(String noun) {
    String text = request.parameter("version").orElse("");
    try {
      return Long.parseUnsignedLong(text);
    } catch (NumberFormatException malformed) {
      throw new ApiException(
          BAD_REQUEST,
          "invalid %s version '%s': strconv.ParseUint: parsing \"%s\": invalid syntax"
              .formatted(noun, text, text));
    }
  }

  /** Returns a query parameter; an empty string if it is absent. */
  String parameter(String name) {
    return request.parameter(name).orElse("");
  }

  /** Returns the non-empty values of a repeated query parameter. */
  List<String> parameters(String name) {
    return request.query().getOrDefault(name, List.of()).stream()
        .filter(value -> !value.isEmpty())
        .toList();
  }

  /**
   * Returns an image name with the {@code tag} parameter, which may be a digest, in place of its
   * own tag.
   */
  String withTag(String name) {
    String tag = parameter("tag");
    return tag.isEmpty() || name.isEmpty()
        ? name
        : name.replaceFirst("[:@][^/]*$", "") + (tag.startsWith("sha256:") ? "@" : ":") + tag;
  }

  /** Returns the client's credentials for the image of this call. */
  RegistryLogin login() {
    return RegistryCredentials.forImage(request);
  }

  /** Returns the {@code filters} parameter. */
  Filters filters() {
    return FilterParameter.parse(request.parameter("filters").orElse(""));
  }

  /** Runs an operation of the node's daemon that takes virtual time. */
  <T> CompletableFuture<T> await(Function<Dockerd, CompletableFuture<T>> operation) {
    return node.awaitDaemon(operation);
  }

  /** Runs an operation of the node's daemon that returns immediately. */
  <T> CompletableFuture<T> ask(Function<Dockerd, T> operation) {
    return await(operation.andThen(CompletableFuture::completedFuture));
  }
}
