package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineLostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Engine API of one node: routes requests and converts errors to Docker's responses. */
public final class EngineApi implements HttpHandler {
  private static final Pattern VERSIONED = Pattern.compile("/v([0-9][0-9.]*)(/.*)");
  private static final Routes ROUTES = routes();

  private final NodePort node;
  private final Renderings renderings = new Renderings();

  private EngineApi(NodePort node) {
    this.node = node;
  }

  /** Creates the API of a node. */
  public static EngineApi of(LiveWorld world, String node) {
    return new EngineApi(new NodePort(world, node));
  }

  /** Returns the supported operations, such as {@code GET /nodes/{}}, without a version prefix. */
  public static List<String> operations() {
    return ROUTES.templates(true);
  }

  /** Returns the operations that respond with 501 and suggest an alternative. */
  public static List<String> unsimulatedOperations() {
    return ROUTES.templates(false);
  }

  private static Routes routes() {
    var routes = new Routes();
    SystemOperations.addTo(routes);
    SwarmOperations.addTo(routes);
    LogOperations.addTo(routes);
    NodeOperations.addTo(routes);
    ServiceOperations.addTo(routes);
    TaskOperations.addTo(routes);
    NetworkOperations.addTo(routes);
    PayloadOperations.addTo(routes);
    EventOperations.addTo(routes);
    ContainerOperations.addTo(routes);
    ContainerLifecycleOperations.addTo(routes);
    ContainerViewOperations.addTo(routes);
    ExecOperations.addTo(routes);
    ImageOperations.addTo(routes);
    BuildOperations.addTo(routes);
    ArchiveOperations.addTo(routes);
    VolumeOperations.addTo(routes);
    PluginOperations.addTo(routes);
    UnsimulatedOperations.addTo(routes);
    return routes;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    return respond(request)
        .thenApply(response -> response.with(EngineHeaders.date(node.world().nowNanos())));
  }

  private CompletableFuture<HttpResponse> respond(HttpRequest request) {
    try {
      return call(request)
          .exceptionally(EngineApi::errorResponse)
          .thenApply(response -> response.with(EngineHeaders.SERVED));
    } catch (UnservedVersionException unserved) {
      return CompletableFuture.completedFuture(
          errorResponse(unserved).with(EngineHeaders.UNSERVED_VERSION));
    } catch (UnknownPageException unknown) {
      return CompletableFuture.completedFuture(errorResponse(unknown));
    } catch (RuntimeException | StackOverflowError error) {
      return CompletableFuture.completedFuture(errorResponse(error).with(EngineHeaders.SERVED));
    }
  }

  private CompletableFuture<HttpResponse> call(HttpRequest request) {
    String path = request.path();
    ApiVersion version = ApiVersion.NEWEST;
    Matcher versioned = VERSIONED.matcher(path);
    if (versioned.matches()) {
      path = versioned.group(2);
      if (!path.equals("/_ping")) {
        version = version(versioned.group(1));
      }
    }
    Optional<Routes.Match> match = ROUTES.find(request.method(), path);
    if (match.isEmpty()) {
      throw new UnknownPageException();
    }
    return match
        .get()
        .operation()
        .call(new EngineCall(request, version, match.get().argument(), node, renderings));
  }

  /** Parses a version, and rejects an unsupported one with Docker's message. */
  private static ApiVersion version(String text) {
    ApiVersion version = ApiVersion.parse(text).orElseThrow(UnknownPageException::new);
    if (version.compareTo(ApiVersion.NEWEST) > 0) {
      throw new UnservedVersionException(
          "client version %s is too new. Maximum supported API version is %s"
              .formatted(text, ApiVersion.NEWEST));
    }
    if (version.compareTo(ApiVersion.OLDEST) < 0) {
      throw new UnservedVersionException(
          "client version %s is too old. Minimum supported API version is %s, please upgrade your"
                  .formatted(text, ApiVersion.OLDEST)
              + " client to a newer version");
    }
    return version;
  }

  private static HttpResponse errorResponse(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return switch (cause) {
      case ApiException error -> Responses.error(error.status(), error.getMessage());
      case EngineException error -> Responses.error(error.status(), error.getMessage());
      case JsonException malformed -> Responses.error(400, malformed.getMessage());
      case ArchiveException malformed -> Responses.error(400, malformed.getMessage());
      case EngineLostException lost -> HttpResponse.hangUp();
      case StackOverflowError deep -> Responses.error(400, "the request is nested too deeply");
      default -> Responses.error(500, "internal error in swarmsim: " + cause);
    };
  }
}
